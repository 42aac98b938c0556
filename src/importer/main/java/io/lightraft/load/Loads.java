package io.lightraft.load;

import io.lightraft.backup.dump.DatabaseSnapshot;
import io.lightraft.backup.dump.SqlDump;
import io.lightraft.common.LargeFiles;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.Database;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.apply.LoadedDatabase;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.schema.ClusterSchema;
import io.lightraft.sql.schema.SchemaReader;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads whole databases into the cluster, from SQLite files or SQL text. The upload is saved to a file first. This node
 * builds the new database from it, next to the one in use, which is then replaced on all nodes at once. Thread-safe.
 */
public final class Loads {

    private static final Logger LOG = LoggerFactory.getLogger(Loads.class);

    private static final String KEEP_TABLES_ADVICE =
            " To keep them and add the file's tables, run: lightraft import FILE, or load the output of sqlite3's .dump.";

    private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b};

    private final Database database;
    private final SqliteStateMachine machine;
    private final Path directory;
    private final DiskSpaceOnNodes diskSpace;

    /** @param directory where files are kept while they are loaded; emptied when the node starts */
    public Loads(Database database, SqliteStateMachine machine, Path directory, DiskSpaceOnNodes diskSpace) {
        this.database = database;
        this.machine = machine;
        this.directory = directory;
        this.diskSpace = diskSpace;
    }

    public Database database() {
        return database;
    }

    public SqliteStateMachine machine() {
        return machine;
    }

    public Path directory() {
        return directory;
    }

    public DiskSpaceOnNodes diskSpace() {
        return diskSpace;
    }

    /**
     * Saves an uploaded SQLite file or SQL text to disk. Either may be compressed with gzip.
     *
     * @param bytes the length of the body; -1 if it is unknown
     * @return the saved upload, which the caller closes after loading it
     * @throws ReplicaException.Rejected if it can't be uncompressed
     * @throws IOException if there is no disk space for it; thrown before reading if the length is known
     */
    public ReceivedDatabase receive(InputStream body, long bytes) throws IOException {
        DatabaseCopies.checkDiskSpace(bytes, directory);
        ReceivedDatabase received = new ReceivedDatabase(directory.resolve("load-" + UUID.randomUUID()));
        InputStream buffered = new BufferedInputStream(body);
        try (InputStream content = beginsWith(buffered, GZIP_MAGIC) ? new GZIPInputStream(buffered) : buffered) {
            LargeFiles.copy(content, received.file);
            return received;
        } catch (ZipException | EOFException e) {
            received.close();
            throw new ReplicaException.Rejected("the gzip file is damaged or truncated. Nothing was changed.");
        } catch (IOException | RuntimeException e) {
            received.close();
            throw e;
        }
    }

    /** Deletes a file of {@link #directory}. A failure is only logged, so that it can't hide the outcome of a load. */
    public static void discard(Path file) {
        try {
            DatabaseCopies.delete(file);
        } catch (IOException e) {
            LOG.warn("Failed to delete the temporary file {}", file, e);
        }
    }

    private static boolean beginsWith(InputStream in, byte[] beginning) throws IOException {
        in.mark(beginning.length);
        boolean same = Arrays.equals(in.readNBytes(beginning.length), beginning);
        in.reset();
        return same;
    }

    private interface ScriptRunner {
        StatementResult.Changed run(Script script) throws IOException;
    }

    /** An uploaded SQLite file or SQL text that is ready to be loaded. */
    public final class ReceivedDatabase implements AutoCloseable {

        private final Path file;
        private final Path builtDatabase;
        private final List<String> notes = new ArrayList<>();
        private final List<String> report = new ArrayList<>();

        private ReceivedDatabase(Path file) {
            this.file = file;
            builtDatabase = Path.of(file + "-made");
        }

        /** Returns the uncompressed upload. */
        public Path file() {
            return file;
        }

        /**
         * Replaces the database with the upload. If the database has tables and {@code replace} is false, SQL text is
         * run in it as one transaction instead, and a SQLite file is refused.
         *
         * @param session the session through which the load can be cancelled, as long as nothing has changed
         * @param options how long to wait for a leader, and for other writers
         * @return the result of the last statement of SQL text; empty for a SQLite file
         * @throws SqlFailure if a statement of the text failed; nothing has changed then
         * @throws ReplicaException.Rejected if the upload can't be loaded; nothing has changed then
         */
        public Optional<StatementResult.Changed> load(Session session, boolean replace, ReadOptions options)
                throws IOException {
            if (Files.size(file) == 0) {
                throw new ReplicaException.Rejected(
                        "there is nothing to load: the input is empty. Check that the file exists."
                                + " Nothing was changed.");
            }
            boolean mustKeepTables = !replace && hasTables(options);
            if (DatabaseSnapshot.isDatabase(file)) {
                if (mustKeepTables) {
                    throw new ReplicaException.Rejected(LoadedDatabase.NOT_EMPTY + KEEP_TABLES_ADVICE);
                }
                prepare(file, session, /* isFromScript= */ false);
                replicate(file, session, replace, options.timeout());
                return Optional.empty();
            }
            if (mustKeepTables) {
                return Optional.of(runScript(new ScriptTransaction(database, session, options, report)::run));
            }
            StatementResult.Changed last =
                    runScript(script -> ScriptedDatabase.make(builtDatabase, script, session, machine.limits()));
            DatabaseCopies.delete(file); // its disk space is needed
            prepare(builtDatabase, session, /* isFromScript= */ true);
            replicate(builtDatabase, session, replace, options.timeout());
            return Optional.of(last);
        }

        private StatementResult.Changed runScript(ScriptRunner runner) throws IOException {
            try (InputStream content = Files.newInputStream(file)) {
                Script script = new Script(content, machine.limits().maxStatementBytes());
                StatementResult.Changed last = runner.run(script);
                notes.addAll(script.notes());
                return last;
            } catch (SqlFailure e) {
                throw withAdvice(e);
            }
        }

        /** Explains a syntax error in a file that isn't meant for SQLite. A guess alone never refuses a script. */
        private SqlFailure withAdvice(SqlFailure failure) throws IOException {
            FileFormat format = FileFormat.of(file);
            boolean isForeign = format != FileFormat.SQL && format != FileFormat.UNKNOWN;
            if (!isForeign || failure.code() == SqlErrors.OUTCOME_UNKNOWN) {
                return failure;
            }
            String original =
                    format.isBinary() ? "Nothing was changed." : "As SQL it failed with: " + failure.getMessage();
            return new SqlFailure(failure.code(), format.advice() + ". " + original);
        }

        private void prepare(Path database, Session session, boolean isFromScript) throws IOException {
            Rules rules = new Rules(machine.rules().inForce().getAsInt());
            notes.addAll(new ForeignDatabase(database, session, machine.limits(), rules).prepare(isFromScript));
            notes.addAll(diskSpace.check(database));
        }

        /** Returns notes for the user, after the load, on what was repaired in the database and what can't be used. */
        public List<String> notes() {
            return notes;
        }

        /** Returns the lines that a script {@linkplain SqlDump#REPORT_COLUMN reported} while it ran in the existing database. */
        public List<String> report() {
            return report;
        }

        @Override
        public void close() {
            discard(file);
            discard(builtDatabase);
        }
    }

    private boolean hasTables(ReadOptions options) throws IOException {
        try (SqlSession session = new SqlSession(database, options)) {
            return ClusterSchema.read(session::rows, SchemaReader::objects).stream()
                    .anyMatch(object -> !object.isInternal());
        }
    }

    /** Sends a database file to all nodes through the log. The file is deleted along the way. */
    private void replicate(Path file, Session session, boolean replace, Duration timeout) throws IOException {
        try {
            database.commands().load(OutgoingDatabase.command(file, replace, session), timeout);
        } finally {
            session.setCanceller(null);
        }
    }
}
