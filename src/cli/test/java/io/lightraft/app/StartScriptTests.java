package io.lightraft.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the JVM options of {@code bin/lightraft}. A fake java prints them in the order in which Java reads them. */
@DisabledOnOs(OS.WINDOWS)
class StartScriptTests {

    private static final String JAVA = """
            #!/bin/sh
            for option; do
              case $option in -XX:AOTCacheOutput=*) : >"${option#*=}" ;; esac
            done
            echo "$JAVA_TOOL_OPTIONS" "$JDK_JAVA_OPTIONS" "$@" "$_JAVA_OPTIONS"
            """;

    @TempDir
    private Path directory;

    private Path script;

    @BeforeEach
    void install() throws IOException {
        script = directory.resolve("home/bin/lightraft");
        Files.createDirectories(script.getParent());
        Files.copy(Path.of("src/cli/main/dist/bin/lightraft"), script);
        Path java = directory.resolve("java/bin/java");
        Files.createDirectories(java.getParent());
        Files.writeString(java, JAVA);
        assertThat(java.toFile().setExecutable(true)).isTrue();
    }

    private List<String> options(String version, String given) throws Exception {
        return options(version, "JDK_JAVA_OPTIONS", given);
    }

    private List<String> options(String version, String variable, String given) throws Exception {
        return options(version, variable, given, "0");
    }

    private List<String> options(String version, String variable, String given, String arguments) throws Exception {
        Files.writeString(directory.resolve("java/release"), "JAVA_VERSION=\"" + version + "\"\n");
        ProcessBuilder start = new ProcessBuilder("sh", script.toString());
        start.command().addAll(List.of(arguments.split(" ")));
        start.environment().put("JAVA_HOME", directory.resolve("java").toString());
        start.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS"));
        start.environment().put(variable, given);
        Process process = start.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        String words = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(words).isZero();
        return List.of(words.strip().split(" "));
    }

    @Test
    void takesACollectorThatNeedsLittleMemoryUnlessAnotherIsChosen() throws Exception {
        assertThat(options("25.0.3", "")).contains("-XX:+UseSerialGC").endsWith("io.lightraft.Lightraft", "0");
        for (String collector : List.of("-XX:+UseG1GC", "-XX:+UseZGC", "-XX:+UseSerialGC")) {
            assertThat(options("25.0.3", "-Dx=* " + collector))
                    .filteredOn(option -> option.matches("-XX:\\+Use.*GC"))
                    .containsExactly(collector);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "JDK_JAVA_OPTIONS, -XX:+UseG1GC -Xms300m",
        "JAVA_TOOL_OPTIONS, -XX:+UseG1GC -Xms300m",
        "_JAVA_OPTIONS, -XX:+UseG1GC -Xms300m",
        "JDK_JAVA_OPTIONS, @FILE",
        "JAVA_TOOL_OPTIONS, -XX:VMOptionsFile=FILE"
    })
    void heedsTheOperatorWhereverTheOptionsStand(String variable, String given) throws Exception {
        Path file = Files.writeString(directory.resolve("jvm.opts"), "# for a large heap\n-XX:+UseG1GC\n-Xms300m\n");
        String named = given.replace("FILE", file.toString());

        List<String> options = options("25.0.3", variable, named);

        String last = named.substring(named.lastIndexOf(' ') + 1);
        assertThat(options).doesNotContain("-XX:+UseSerialGC").containsSubsequence("-Xms32m", last);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "--help", "train -h"})
    void printsHelpAndVersionWithoutTraining(String arguments) throws Exception {
        assertThat(options("25.0.3", "JDK_JAVA_OPTIONS", "", arguments)).endsWith(arguments.split(" "));
        assertThat(directory.resolve("home")).isDirectoryNotContaining("glob:**.jsa");
    }

    @Test
    void findsAFileWithASpaceInItsName() throws Exception {
        Path file = Files.writeString(directory.resolve("our options"), "-Dx='a b' -XX:+UseG1GC");

        assertThat(options("25.0.3", "-Dy=\"c d\" \"@" + file + "\"")).doesNotContain("-XX:+UseSerialGC");
    }

    /** Java refuses to start if the initial heap is larger than the maximum. */
    @Test
    void beginsWithNoMoreMemoryThanTheOperatorAllows() throws Exception {
        for (String most : List.of("-Xmx30m", "-Xmx8M", "-Xmx30000k", "-Xmx30000000", "-XX:MaxHeapSize=30m")) {
            assertThat(options("25.0.3", most)).contains(most).doesNotContain("-Xms32m");
        }
        for (String most : List.of("-Xmx64m", "-Xmx100M", "-Xmx1024m", "-Xmx2g", "-Xmx16G")) {
            assertThat(options("25.0.3", most)).containsSubsequence("-Xms32m", most);
        }
    }

    /** If an option is given twice, Java uses the last one. */
    @Test
    void putsTheOperatorsOptionsBehindItsOwn() throws Exception {
        List<String> options = options("25.0.3", "-Xms1g -Xmx2g");
        assertThat(options.stream().filter(option -> option.startsWith("-Xm"))).endsWith("-Xms1g", "-Xmx2g");
    }

    /** Java refuses to start with both the script's archive and the operator's. */
    @ParameterizedTest
    @ValueSource(strings = {"-Xshare:off", "-XX:SharedArchiveFile=other.jsa", "-XX:AOTMode=off"})
    void leavesTheArchiveOfClassesToAnOperatorWhoChoosesOne(String given) throws Exception {
        assertThat(options("25.0.3", given)).contains(given).noneMatch(option -> option.startsWith("-XX:AOTCache"));
    }

    @Test
    void keepsJavaQuietAboutAnArchiveThatDoesNotFitTheOptions() throws Exception {
        assertThat(options("25.0.3", "")).contains("-Xlog:aot=off").anyMatch(o -> o.startsWith("-XX:AOTCache="));
    }
}
