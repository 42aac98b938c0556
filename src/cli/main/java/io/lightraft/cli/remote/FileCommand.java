package io.lightraft.cli.remote;

import io.lightraft.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Parameters;

/** A command that sends a file to a running cluster, or gets one from it. */
abstract class FileCommand extends RemoteCommand {

    @Parameters(
            paramLabel = "[URL] FILE",
            hideParamSyntax = true,
            description = "URL is a node, such as https://ann@10.77.0.1:4001. Default: a node from lightraft.toml.")
    private List<String> words = new ArrayList<>();

    abstract void run(Transfers node, Path file) throws IOException;

    /** Runs the command with its last argument, which is usually a file's name. */
    void run(Transfers node, String argument) throws IOException {
        run(node, path(argument));
    }

    @Override
    protected final int run() throws IOException {
        if (words.isEmpty() || words.size() > 2) {
            throw usageError("Expected one file name, optionally after a URL.");
        }
        String url = words.size() == 2 ? words.get(0) : null;
        try (Transfers node = connect(url).current().transfers()) {
            run(node, words.get(words.size() - 1));
        }
        return ExitCode.DONE;
    }
}
