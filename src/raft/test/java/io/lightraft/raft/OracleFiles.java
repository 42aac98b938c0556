package io.lightraft.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.raft.DataDrivenFile.Directive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Runs test data in the format of etcd's Raft: commands, each with its expected output. */
final class OracleFiles {

    private OracleFiles() {}

    /**
     * Makes one test for each file of a folder.
     *
     * @param handlers creates the handler that answers the directives of one file, in order
     */
    static Stream<DynamicTest> tests(Path directory, Supplier<Function<Directive, String>> handlers) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".txt")).sorted().collect(Collectors.toList()).stream()
                    .map(file -> DynamicTest.dynamicTest(
                            file.getFileName().toString(), file.toUri(), () -> run(file, handlers.get())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void run(Path file, Function<Directive, String> handler) {
        for (Directive directive : DataDrivenFile.read(file)) {
            String name = file.getFileName() + ":" + directive.line() + " "
                    + directive.command().name();
            assertThat(normalized(handler.apply(directive))).as(name).isEqualTo(normalized(directive.expected()));
        }
    }

    /** Removes log lines, which are not part of the behaviour. Output that is then empty becomes {@code ok}. */
    private static String normalized(String output) {
        String text = output.lines()
                .filter(line -> !line.matches("\\s*(DEBUG|INFO|WARN|ERROR|FATAL|PANIC) .*"))
                .collect(Collectors.joining("\n"))
                .stripTrailing();
        return text.isEmpty() ? "ok" : text;
    }
}
