package io.lightraft.backup.dump;

import io.lightraft.common.LargeFiles;
import io.lightraft.sql.CatchUp;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;

/**
 * Takes backups of this node's database while it is in use. Thread-safe.
 *
 * @param directory where copies are kept while they are read; emptied when the node starts
 */
public record Backups(SqlEngine engine, SqliteStateMachine machine, Path directory) {

    /**
     * Copies the database as of one log entry. Throws the same exceptions as a read.
     *
     * @param options how fresh the copy has to be, as for any read
     * @param small whether to leave out the free space left by deleted rows, which takes longer
     * @return the copy, which the caller closes after reading it
     * @throws IOException if, for example, there is no disk space for the copy
     */
    public Backup take(ReadOptions options, boolean small) throws IOException {
        CatchUp.await(engine, options);
        Backup backup = new Backup(directory.resolve("backup-" + UUID.randomUUID()));
        try {
            machine.exportTo(backup.file);
            if (small) {
                DatabaseCopies.rewrite(backup.file, backup.rewritten);
                Files.move(backup.rewritten, backup.file, StandardCopyOption.REPLACE_EXISTING);
            }
            return backup;
        } catch (IOException | RuntimeException e) {
            backup.close();
            throw e;
        }
    }

    /** A private copy of the database: nobody else changes or reads it. */
    public static final class Backup implements AutoCloseable {

        private final Path file;
        private final Path rewritten;

        private Backup(Path file) {
            this.file = file;
            rewritten = Path.of(file + "-rewritten");
        }

        /** The length of the SQLite file. */
        public long bytes() throws IOException {
            return Files.size(file);
        }

        /** Opens the SQLite file for reading. Close the stream before closing this backup. */
        public InputStream read() throws IOException {
            return Files.newInputStream(file);
        }

        /** Writes the SQLite file to a stream. */
        public void writeTo(OutputStream out) throws IOException {
            Files.copy(file, out);
        }

        /**
         * Writes the database as SQL, in the format of sqlite3's {@code .dump}.
         *
         * @param tables the tables to write, with their indexes and triggers; empty for the whole database
         */
        public void writeSqlTo(OutputStream out, List<String> tables) throws IOException {
            SqlDump.write(file, tables, out);
        }

        @Override
        public void close() throws IOException {
            try {
                LargeFiles.empty(file);
            } finally {
                DatabaseCopies.delete(file);
                DatabaseCopies.delete(rewritten);
            }
        }
    }
}
