package io.lightraft.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.Ports;
import io.lightraft.cluster.fixture.NpmPackages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the JavaScript and Python of each page, in the page's order, against a new node. */
@Tag("thorough")
class ScriptExamplesTests {

    private static final Pattern HTTP_PORT = Pattern.compile("\\b400\\d\\b");

    /** The comment behind an example's last line, which says what it prints. */
    private static final Pattern PRINTED = Pattern.compile("  (?://|#) (.+)\\z");

    private static NpmPackages packages;

    @BeforeAll
    static void install() throws Exception {
        packages = NpmPackages.install("npm-manual");
    }

    static List<Path> pages() throws IOException {
        return Example.pages().stream().filter(page -> !scripts(page).isEmpty()).toList();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyScriptRunsAndPrintsWhatThePageSays(Path page, @TempDir Path directory) throws Exception {
        try (Reader reader = new Reader(directory)) {
            reader.createGivenTables(page);
            for (Example script : scripts(page)) {
                packages.run(Map.of("no_proxy", "*"), command(script, withPorts(script.code(), reader.httpPort())));

                Matcher printed = PRINTED.matcher(script.code());
                assertThat(packages.output().strip())
                        .as("%s", script)
                        .isEqualTo(printed.find() ? printed.group(1) : "");
            }
        }
    }

    private static List<Example> scripts(Path page) {
        return Example.of(page).stream()
                .filter(example -> List.of("js", "python").contains(example.language()))
                .toList();
    }

    private static String[] command(Example script, String code) {
        if (script.language().equals("python")) {
            return new String[] {"python3", "-c", code};
        }
        return new String[] {"node", "--input-type=" + (code.contains("require(") ? "commonjs" : "module"), "-e", code};
    }

    /** Only the highest port that a script names has a node, so one that names several must fail over. */
    private static String withPorts(String code, int nodePort) {
        Map<String, Integer> ports = new HashMap<>();
        HTTP_PORT
                .matcher(code)
                .results()
                .map(MatchResult::group)
                .max(Comparator.naturalOrder())
                .ifPresent(highest -> ports.put(highest, nodePort));
        return HTTP_PORT
                .matcher(code)
                .replaceAll(named -> ports.computeIfAbsent(
                                named.group(), stopped -> Ports.free(1).get(0))
                        .toString());
    }
}
