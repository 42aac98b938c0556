package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks that no library is used in a version with a known vulnerability. The list is kept by hand, so it is never
 * complete: if you read an advisory for something on the class path, add a line.
 */
class KnownHolesTests {

    private static final Path LIST = Path.of("src/it/test/resources/known-holes.txt");
    private static final Pattern JAR = Pattern.compile("(.+?)-(\\d[\\w.]*)\\.jar");

    @Test
    void everyLibraryIsNewerThanItsLastHole() throws IOException {
        Map<String, String> versions = new HashMap<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Matcher jar = JAR.matcher(Path.of(entry).getFileName().toString());
            if (jar.matches()) {
                versions.put(jar.group(1), jar.group(2));
            }
        }
        List<String> holes = Files.readAllLines(LIST).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        for (String hole : holes) {
            String[] words = hole.split("\\s+");
            assertThat(versions).as(hole).containsKey(words[0]);
            assertThat(Version.parse(versions.get(words[0])))
                    .as("%s, which %s is mended in", words[2], words[1])
                    .isGreaterThanOrEqualTo(Version.parse(words[1]));
        }
    }
}
