package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.Driver;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that what the documentation says about this project's own files is true. */
class DocumentationTests {

    private static final Pattern TEST_NAME = Pattern.compile("`(?:([A-Z]\\w*[a-z](?:Tests|IT))|(?=#))(?:#(\\w+))?`");
    private static final Pattern CODE_NAME = Pattern.compile(
            "`(?:io\\.lightraft\\.)?((?:raft|common|node|sql|backup|load|server|app|cli|embedded|jdbc)(?:\\.[a-z0-9]+)*(?:\\.[A-Z]\\w+)?)[.`]");
    private static final Pattern BARE_CLASS_NAME = Pattern.compile("`([A-Z][a-z]\\w*)[.`]");
    private static final Pattern MEMBER_NAME = Pattern.compile("[`.]([A-Z][a-z]\\w*)\\.(\\w+)`");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]+)(?:#[^)]*)?\\)");
    private static final Pattern SECTION_LINK = Pattern.compile("\\]\\(([^)#:]*)#([^)]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");
    private static final Pattern LITERAL = Pattern.compile("\".*\"");
    private static final PathMatcher MAIN_SOURCE = FileSystems.getDefault().getPathMatcher("glob:src/*/main/**.java");
    private static final Pattern NAMED_PLACE = Pattern.compile("<a id=\"([^\"]+)\">");

    @ParameterizedTest
    @MethodSource("documents")
    void everyTestThatIsNamedExists(String document) throws IOException {
        Map<String, Path> sources = testSources();
        List<String> missing = new ArrayList<>();
        String lastClass = "";
        for (MatchResult name :
                TEST_NAME.matcher(Files.readString(Path.of(document))).results().toList()) {
            lastClass = name.group(1) == null ? lastClass : name.group(1);
            Path source = sources.get(lastClass);
            String method = name.group(2);
            if (source == null || (method != null && !Files.readString(source).contains("void " + method + "("))) {
                missing.add(name.group());
            }
        }

        assertThat(missing)
                .as("tests that %s names and that are not there", document)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ARCHITECTURE.md", "docs/api.md", "docs/contributing.md", "docs/formats.md"})
    void everyPackageAndClassThatIsNamedExists(String document) throws IOException {
        assertThat(CODE_NAME.matcher(Files.readString(Path.of(document))).results())
                .extracting(name -> name.group(1))
                .isNotEmpty()
                .allMatch(DocumentationTests::isInMainSources);
    }

    @Test
    void everyClassThatContributorsAreSentToExists() throws IOException {
        assertThat(BARE_CLASS_NAME
                        .matcher(Files.readString(Path.of("docs/contributing.md")))
                        .results())
                .extracting(name -> name.group(1))
                .isNotEmpty()
                .allMatch(testSources()::containsKey);
    }

    @Test
    void everyMethodThatContributorsAreSentToExists() throws IOException {
        Map<String, Path> sources = testSources();

        assertThat(MEMBER_NAME
                        .matcher(Files.readString(Path.of("docs/contributing.md")))
                        .results())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(sources.get(name.group(1)))
                        .as(name.group())
                        .content()
                        .containsPattern("[\\w>] " + name.group(2) + "\\b"));
    }

    private static boolean isInMainSources(String name) {
        return Sources.roots("main").stream()
                .map(root -> root + "/" + name.replace('.', '/'))
                .anyMatch(path -> Files.isDirectory(Path.of(path)) || Files.exists(Path.of(path + ".java")));
    }

    @ParameterizedTest
    @MethodSource("documents")
    void everyLinkToAFileLeadsSomewhere(String document) throws IOException {
        Path folder = Path.of(document).toAbsolutePath().getParent();
        List<String> broken = LINK.matcher(Files.readString(Path.of(document)))
                .results()
                .map(link -> link.group(1))
                .filter(target -> !Files.exists(folder.resolve(target)))
                .toList();

        assertThat(broken).as("links of %s", document).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("documents")
    void everyLinkToASectionLeadsThere(String document) throws IOException {
        Path page = Path.of(document).toAbsolutePath();
        List<String> broken = new ArrayList<>();
        for (MatchResult link :
                SECTION_LINK.matcher(Files.readString(page)).results().toList()) {
            Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            if (!sections(target).contains(link.group(2))) {
                broken.add(link.group());
            }
        }

        assertThat(broken).as("links of %s", document).isEmpty();
    }

    /** Returns the anchors of a page: those that GitHub makes of its headings, and those kept from older headings. */
    private static Set<String> sections(Path page) throws IOException {
        String text = Files.readString(page);
        return Stream.concat(
                        HEADING.matcher(text)
                                .results()
                                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                                .map(heading ->
                                        heading.replaceAll("[^\\w\\- ]", "").replace(' ', '-')),
                        NAMED_PLACE.matcher(text).results().map(place -> place.group(1)))
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BackupConfig",
                "ConfigFile$ClusterBlock",
                "DriverConfig",
                "HttpConfig",
                "Limits",
                "NodeBlock",
                "PatternBlock",
                "RaftTimings"
            })
    void everyKeyOfTheConfigurationFileIsDescribed(String block) throws Exception {
        String page = Files.readString(Path.of("docs/configuration.md"));

        assertThat(Class.forName("io.lightraft.app.config." + block).getRecordComponents())
                .extracting(RecordComponent::getName)
                .allSatisfy(key -> assertThat(page).containsPattern("[` ]" + key + "`"));
    }

    @Test
    void everyPropertyOfTheDriverIsDescribed() throws Exception {
        String page = Files.readString(Path.of("docs/jdbc.md"));

        assertThat(new Driver().getPropertyInfo("jdbc:lightraft://localhost/", new Properties()))
                .extracting(property -> property.name)
                .isNotEmpty()
                .allSatisfy(name -> assertThat(page).containsPattern("(?m)^\\|[^|]*`" + name + "`"));
    }

    @Test
    void applicationsAreToldToAddTheAwsSdkThatIsTested() throws IOException {
        String pom = Files.readString(Path.of("pom.xml"));

        assertThat(Pattern.compile("<version>(.*)</version>")
                        .matcher(Files.readString(Path.of("docs/s3.md")))
                        .results())
                .isNotEmpty()
                .allSatisfy(version -> assertThat(pom).contains("<aws-sdk.version>" + version.group(1) + "<"));
    }

    /** {@code LightraftPropertiesTests} checks that the metadata file read here matches the properties class. */
    @Test
    void everyPropertyOfTheStarterIsDescribed() throws IOException {
        String page = Files.readString(Path.of("docs/embedded.md"));
        String properties =
                Files.readString(Path.of("src/starter/main/resources/META-INF/spring-configuration-metadata.json"));

        assertThat(Pattern.compile("\"name\": \"lightraft\\.([a-z-]+)\"")
                        .matcher(properties)
                        .results())
                .extracting(name -> name.group(1))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(page).containsPattern("(?m)^\\|[^|]*`" + name + "[`.]"));
    }

    /** {@code OpenApiTests} and {@code LoginGuardTests} check that {@code openapi.yaml} matches the port's paths. */
    @Test
    void everyPathOfTheHttpPortIsInSomePage() throws IOException {
        StringBuilder pages = new StringBuilder();
        for (String document : documents()) {
            pages.append(Files.readString(Path.of(document)));
        }
        String paths = Files.readString(Path.of("src/server/main/resources/openapi.yaml"));

        assertThat(Pattern.compile("(?m)^  (/[^:]+):$").matcher(paths).results())
                .extracting(path -> path.group(1))
                .isNotEmpty()
                .allSatisfy(path ->
                        assertThat(pages).containsPattern(path.replaceAll("\\{\\w+}", "[^/\\\\s`]+") + "(?![\\w/])"));
    }

    @Test
    void everyListedErrorOccursInTheMainSources() throws IOException {
        List<String> phrases = Files.readAllLines(Path.of("docs/errors.md")).stream()
                .dropWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| `"))
                .flatMap(row -> QUOTED.matcher(row.split("\\|")[1]).results())
                .flatMap(message -> Stream.of(message.group(1).split(" … ")))
                .toList();
        String literals = stringLiteralsOfMainSources();

        assertThat(phrases)
                .isNotEmpty()
                .filteredOn(phrase -> !literals.contains(phrase))
                .as("phrases in docs/errors.md that no message contains")
                .isEmpty();
    }

    /** Returns one literal per line. Literals that are joined with + count as one. */
    private static String stringLiteralsOfMainSources() throws IOException {
        StringBuilder literals = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("src"))) {
            for (Path file : files.filter(MAIN_SOURCE::matches).toList()) {
                String source = Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", "");
                LITERAL.matcher(source)
                        .results()
                        .forEach(literal -> literals.append(literal.group()).append('\n'));
            }
        }
        return literals.toString();
    }

    static List<String> documents() throws IOException {
        try (Stream<Path> pages = Files.list(Path.of("docs"))) {
            return Stream.concat(Stream.of("README.md", "ARCHITECTURE.md"), pages.map(Path::toString))
                    .filter(file -> file.endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    private static Map<String, Path> testSources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src"))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .collect(Collectors.toMap(
                            file -> file.getFileName().toString().replace(".java", ""),
                            Function.identity(),
                            (a, b) -> a));
        }
    }
}
