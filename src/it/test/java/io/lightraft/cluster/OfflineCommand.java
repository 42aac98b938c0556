package io.lightraft.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs an operator's command on the data of a stopped node, and holds its exit code and output. */
record OfflineCommand(int exitCode, String output, String errors) {

    static OfflineCommand run(ClusterFiles files, int node, String command, String... more) throws Exception {
        return run(List.of(), files, node, command, more);
    }

    /**
     * @param tracer the command line of a program that runs the command
     */
    static OfflineCommand run(List<String> tracer, ClusterFiles files, int node, String command, String... more)
            throws Exception {
        List<String> words =
                new ArrayList<>(List.of(command, "--node.index=" + node, "--lightraft.config=" + files.toml()));
        words.addAll(List.of(more));
        return run(tracer, files, words);
    }

    /** Runs a command that needs no node. */
    static OfflineCommand run(ClusterFiles files, String... words) throws Exception {
        return run(List.of(), files, List.of(words));
    }

    private static OfflineCommand run(List<String> tracer, ClusterFiles files, List<String> words) throws Exception {
        List<String> line = new ArrayList<>(tracer);
        line.addAll(ChildJvm.lightraft());
        line.addAll(words);
        Path errors = Files.createTempFile(files.directory, "command-", ".err");
        ProcessBuilder builder =
                new ProcessBuilder(line).directory(files.directory.toFile()).redirectError(errors.toFile());
        builder.environment().keySet().removeAll(NodeProcess.ANNOUNCED);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new OfflineCommand(process.exitValue(), output, Files.readString(errors));
    }
}
