package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** Command lines for the JVMs that tests start. Most of their processor time goes into starting, so they are tuned for that. */
public final class ChildJvm {

    private static final Path LIB = Path.of("target", "lightraft", "lib").toAbsolutePath();

    private ChildJvm() {}

    /** Returns {@code java} with these options or arguments. */
    public static List<String> java(String... options) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED"));
        command.addAll(List.of(options));
        return command;
    }

    /** Returns the command that runs the packaged program from a class archive, as its start script does. */
    public static List<String> lightraft(String... options) {
        List<String> command = java("-Xmx256m", "-Xlog:aot=off", "-XX:AOTCache=" + archive());
        command.addAll(List.of(options));
        command.addAll(program());
        return command;
    }

    private static List<String> program() {
        return List.of("-cp", LIB + File.separator + "*", "io.lightraft.Lightraft");
    }

    /** Returns the class archive. The first test JVM that needs it after packaging creates it. */
    private static synchronized Path archive() {
        Path jar = LIB.resolve("lightraft.jar");
        assertThat(jar)
                .as("this test needs the packaged program: run it with ./mvnw verify")
                .exists();
        Path archive = Path.of("target", "tests-" + Runtime.version().feature() + ".jsa")
                .toAbsolutePath();
        Path log = Path.of(archive + ".log");
        try (FileChannel lock =
                FileChannel.open(Path.of(archive + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (!Files.exists(archive)
                    || Files.getLastModifiedTime(archive).compareTo(Files.getLastModifiedTime(LIB)) < 0) {
                Files.deleteIfExists(archive);
                List<String> command = java("-Xmx256m", "-Xlog:disable", "-XX:AOTCacheOutput=" + archive);
                command.addAll(program());
                command.add("train");
                Process training = new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
                assertThat(training.onExit().join().exitValue())
                        .as("see %s", log)
                        .isZero();
            }
            return archive;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
