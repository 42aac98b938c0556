package io.lightraft.cli.remote;

import io.lightraft.backup.dump.BackupFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The command {@code backup [URL] FILE}: writes the database of a running cluster to a file. */
public final class BackupCommand {

    public static final String NAME = "backup";

    public static final String USAGE = """
            backup [URL] FILE    writes the database of a running cluster to FILE: as SQL when it ends in .sql, packed when
                                 it ends in .gz. An older file of that name goes only when the new one is whole
            """ + RemoteCommand.OPTIONS;

    private final PrintStream errors;

    public BackupCommand(PrintStream errors) {
        this.errors = errors;
    }

    /**
     * Runs the command.
     *
     * @param properties looks up system properties, as for a node's start
     * @return the exit code: 0 if the file was written, or 1 with the reason printed
     */
    public int run(List<String> arguments, UnaryOperator<@Nullable String> properties) {
        return new RemoteCommand(NAME, USAGE, Set.of(), errors)
                .run(arguments, properties, (node, file, flags) -> save(node, file));
    }

    private void save(RemoteNode node, Path file) throws IOException, InterruptedException {
        boolean packed = file.toString().endsWith(".gz");
        boolean text = file.toString().replaceFirst("\\.gz$", "").endsWith(".sql");
        HttpResponse<InputStream> answer =
                node.send(node.request("/db/backup?fmt=" + (text ? "sql" : "binary") + (packed ? "&compress" : "")));
        try (InputStream body = new TransferProgress(
                answer.body(),
                answer.headers().firstValueAsLong("Content-Length").orElse(-1),
                errors)) {
            BackupFile.write(body, file);
        }
    }
}
