package io.lightraft.cli.remote;

import io.lightraft.backup.dump.BackupFile;
import io.lightraft.jdbc.hrana.NodeResponse;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** The command {@code backup [URL] FILE}: writes the database of a running cluster to a file. */
@Command(
        name = "backup",
        description = {
            "Save the database of a running cluster to a file.",
            "FILE gets SQL text if its name ends in .sql, and is compressed if it ends in .gz. An existing file is"
                    + " replaced only when the new one is complete."
        })
public final class BackupCommand extends FileCommand {

    @Override
    void run(Transfers node, Path file) throws IOException {
        boolean packed = file.toString().endsWith(".gz");
        boolean text = file.toString().replaceFirst("\\.gz$", "").endsWith(".sql");
        String path = text ? "/db/backup?fmt=sql" : "/db/backup?fmt=binary";
        try (NodeResponse response = node.download(packed ? path + "&compress" : path)) {
            BackupFile.write(new TransferProgress(Transfers.body(response), response.length(), errors), file);
        }
    }
}
