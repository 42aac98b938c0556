package io.lightraft.cli.remote;

import io.lightraft.backup.dump.BackupFile;
import io.lightraft.backup.dump.PlainDatabase;
import io.lightraft.backup.dump.SqlDump;
import io.lightraft.jdbc.hrana.NodeResponse;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code backup [URL] FILE}: writes the database of a running cluster to a file. */
@Command(
        name = "backup",
        description = {
            "Save the database of a running cluster to a file.",
            "FILE gets SQL text if its name ends in .sql, and is compressed if it ends in .gz. An existing file is"
                    + " replaced only when the new one is complete."
        })
public final class BackupCommand extends FileCommand {

    @Option(
            names = "--plain",
            description =
                    "Replace Lightraft's collation and functions in the schema, so that sqlite3 can use the file.")
    private boolean plain;

    @Override
    void run(Transfers node, Path file) throws IOException {
        if (plain) {
            writePlain(node, file);
            return;
        }
        BackupDownload download = new BackupDownload(isText(file), isPacked(file));
        try (NodeResponse response = node.download(download.path())) {
            InputStream body = body(response);
            BackupFile.write(file, target -> download.copy(response, body, target));
        }
    }

    private void writePlain(Transfers node, Path file) throws IOException {
        Path copy = temporaryFile();
        Path encoded = temporaryFile();
        try {
            try (NodeResponse response = node.download(BackupDownload.FILE.path());
                    OutputStream download = Files.newOutputStream(copy)) {
                BackupDownload.FILE.copy(response, body(response), download);
            }
            List<String> notes = PlainDatabase.convert(copy);
            boolean needsEncoding = isText(file) || isPacked(file);
            if (needsEncoding) {
                encode(copy, encoded, file);
            }
            try (InputStream content = Files.newInputStream(needsEncoding ? encoded : copy)) {
                BackupFile.write(content, file);
            }
            notes.forEach(note -> errors.println("note: " + note));
        } finally {
            Files.deleteIfExists(copy);
            Files.deleteIfExists(encoded);
        }
    }

    /** Writes a database in the format that a name asks for. */
    private static void encode(Path database, Path target, Path name) throws IOException {
        try (OutputStream raw = Files.newOutputStream(target);
                OutputStream content = new BufferedOutputStream(isPacked(name) ? new GZIPOutputStream(raw) : raw)) {
            if (isText(name)) {
                SqlDump.write(database, List.of(), content);
            } else {
                Files.copy(database, content);
            }
        }
    }

    private static Path temporaryFile() throws IOException {
        Path file = Files.createTempFile("lightraft-backup-", ""); // only this user can read it
        file.toFile().deleteOnExit(); // in case the process is interrupted
        return file;
    }

    private InputStream body(NodeResponse response) throws IOException {
        return new TransferProgress(Transfers.body(response), response.length(), errors);
    }

    private static boolean isPacked(Path file) {
        return file.toString().endsWith(".gz");
    }

    private static boolean isText(Path file) {
        return file.toString().replaceFirst("\\.gz$", "").endsWith(".sql");
    }
}
