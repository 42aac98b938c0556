package io.lightraft.nemesis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;

/** Runs short operating system commands. */
public final class Shell {

    private Shell() {}

    /**
     * Runs a command and returns its output.
     *
     * @throws IOException with the command's output, if it can't be started or fails
     */
    public static String run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        try {
            if (process.waitFor() != 0) {
                throw new IOException(String.join(" ", command) + ": " + said.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        return said;
    }

    /** Runs a command and ignores a failure, since its work may already be done. */
    public static void attempt(String... command) {
        try {
            run(command);
        } catch (IOException nothingToDo) {
            // There was nothing to do.
        }
    }

    public static List<String> lines(String... command) throws IOException {
        return run(command).lines().toList();
    }
}
