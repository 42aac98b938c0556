package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A slow class runs when its inputs in {@code .ci/turns} change. A package that is nobody's input would go untested. */
class CiInputsTests {

    private static final String INPUTS = "inputs ";
    private static final String WITHOUT_SUBFOLDERS = ":(glob)";

    private static List<String> inputs() throws IOException {
        return Files.readAllLines(Path.of(".ci/turns")).stream()
                .filter(line -> line.startsWith(INPUTS))
                .flatMap(line -> Arrays.stream(line.substring(INPUTS.length()).split(" +")))
                .toList();
    }

    private static List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src"))) {
            return files.map(file -> file.toString().replace(File.separatorChar, '/'))
                    .toList();
        }
    }

    private static boolean covers(String input, String folder) {
        return (folder + "/").startsWith(input + "/") || input.equals(WITHOUT_SUBFOLDERS + folder + "/*.java");
    }

    @Test
    void everyPackageOfTheMainCodeIsTheInputOfASlowClass() throws IOException {
        List<String> inputs = inputs();
        List<String> packages = files().stream()
                .filter(file -> file.contains("/main/java/") && file.endsWith(".java"))
                .map(file -> file.substring(0, file.lastIndexOf('/')))
                .distinct()
                .toList();

        assertThat(packages).isNotEmpty();
        assertThat(packages)
                .filteredOn(folder -> inputs.stream().noneMatch(input -> covers(input, folder)))
                .as("add these to the inputs of a class in .ci/turns that tests them")
                .isEmpty();
    }

    @Test
    void everyInputExists() throws IOException {
        List<String> files = files();

        assertThat(inputs())
                .filteredOn(input -> {
                    String pattern = input.replace(WITHOUT_SUBFOLDERS, "").replace("*", ".*");
                    return !input.contains("*")
                            ? Files.notExists(Path.of(input))
                            : files.stream().noneMatch(file -> file.matches(pattern));
                })
                .isEmpty();
    }
}
