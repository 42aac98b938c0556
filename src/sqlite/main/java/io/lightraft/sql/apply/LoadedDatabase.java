package io.lightraft.sql.apply;

import io.lightraft.common.Disks;
import io.lightraft.common.LargeFiles;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Sha256;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.ChangeRecorder;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.AppliedState;
import io.lightraft.sql.table.CommandParts;
import io.lightraft.sql.table.InternalTables;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.UUID;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.SQLiteLimits;

/**
 * The database of a {@link Command.Load}, which replaces the current one. It is built next to the current file, with
 * the content of Lightraft's own tables, and with the load's entry already marked as applied. So a crash leaves either
 * the old file, to which the entry is applied again, or the new one. Confined to the apply worker.
 */
public final class LoadedDatabase {

    /** The answer to a load that would replace tables without having been told to. */
    public static final String NOT_EMPTY =
            "the database has tables. Nothing was changed; to overwrite them, load it with ?replace"
                    + " (or --replace).";

    private static final Logger log = LoggerFactory.getLogger(LoadedDatabase.class);

    private static final Refused HAS_TABLES = new Refused(new StatementResult.Failed(SqlErrors.REFUSED, NOT_EMPTY));
    private static final Refused DAMAGED = new Refused(new StatementResult.Failed(
            SqlErrors.NOT_DONE, "the file was damaged in transit. Nothing was changed; load it again."));

    /**
     * From this version of the rules on, a load works with any current schema. Before, it failed if a view or trigger
     * named "main", because that can't be read when the database is attached under another name.
     */
    private static final int TAKES_ANY_PRESENT_SCHEMA = 4;

    private static final int BUFFER_BYTES = 64 << 10;

    /** How a load ended. It is the same on every node. */
    sealed interface Outcome {}

    record Replaced() implements Outcome {}

    /** Nothing has changed. */
    record Refused(StatementResult.Failed failure) implements Outcome {}

    private final OpenDatabase database;
    private final Command.Load load;
    private final ChangeRecorder.Entry entry;
    private final Path file;

    LoadedDatabase(OpenDatabase database, Command.Load load, ChangeRecorder.Entry entry) {
        this.entry = entry;
        this.database = database;
        this.load = load;
        file = Path.of(database.file() + ".load");
    }

    /**
     * Replaces the current database with the loaded one.
     *
     * @param state the state after the load's entry
     * @param command the id of the command whose parts are no longer needed
     * @throws SQLException on a failure of this node
     */
    @SuppressWarnings("try")
    Outcome replacePresent(AppliedState state, @Nullable UUID command) throws SQLException {
        if (!load.replace() && hasTables(database.writer())) {
            return HAS_TABLES;
        }
        try {
            DatabaseCopies.delete(file); // left over from an attempt that crashed
            try (Closeable cleanup = () -> DatabaseCopies.delete(file)) {
                return unpack() ? install(state, command) : DAMAGED;
            }
        } catch (IOException e) {
            throw failure(e, load.bytes(), file);
        }
    }

    static boolean hasTables(WriteConnection writer) throws SQLException {
        return SchemaReader.of(writer.connection()).objects().stream().anyMatch(object -> !object.isInternal());
    }

    /** Writes the loaded file, and returns whether it is intact. */
    private boolean unpack() throws IOException {
        MessageDigest digest = Sha256.begin();
        InputStream packed = load.packedFile().get();
        Inflater inflater = new Inflater();
        try (InputStream in = new DigestInputStream(new InflaterInputStream(packed, inflater, BUFFER_BYTES), digest)) {
            LargeFiles.copy(in, file);
        } catch (ZipException | EOFException e) {
            return false;
        } finally {
            inflater.end();
        }
        return MessageDigest.isEqual(digest.digest(), load.sha256());
    }

    /** Completes the new file, and puts it in the place of the current one. */
    private Outcome install(AppliedState state, @Nullable UUID command) throws SQLException, IOException {
        try {
            complete(state, command);
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e) || SqlErrors.isDamagedFile(e)) {
                return new Refused(SqlErrors.failed(e));
            }
            throw e;
        }
        Disks.sync(file);
        // The old file must be complete by itself, because its write-ahead log is deleted before the rename.
        database.writer().number("PRAGMA wal_checkpoint");
        database.replaceWith(file);
        log.info("a database of {} bytes was loaded at index {}", load.bytes(), state.index());
        return new Replaced();
    }

    /**
     * Adds Lightraft's own tables to the new file. Opens the file as a node will, so that a file SQLite can't open
     * never replaces the current one.
     */
    private void complete(AppliedState state, @Nullable UUID command) throws SQLException {
        Rules rules = new Rules(database.rulesVersion());
        try (WriteConnection writer = new WriteConnection(file, database.limits())) {
            attachPresent(writer);
            writer.execute("BEGIN");
            copyOwnTables(writer, state, command);
            if (load.replace() && rules.discardsKeysOnReplace()) {
                // Or a resent write would be answered as done, without its rows. The other keys only live within one
                // call.
                writer.execute("DELETE FROM main._lightraft_keys");
            }
            if (rules.hasChangeFeed()) {
                ChangeRecorder.appendResets(writer, entry);
            }
            InternalTables.write(writer, state);
            writer.commit();
        }
    }

    private void attachPresent(WriteConnection writer) throws SQLException {
        writer.connection().setLimit(SQLiteLimits.SQLITE_LIMIT_ATTACHED, 1);
        if (database.rulesVersion() >= TAKES_ANY_PRESENT_SCHEMA) {
            SqliteConnections.loadSchema(writer.connection());
            writer.execute("PRAGMA writable_schema = ON"); // so that the attached schema needn't be readable
        }
        writer.execute("ATTACH ? AS present", database.file().toString());
    }

    private static void copyOwnTables(WriteConnection writer, AppliedState state, @Nullable UUID command)
            throws SQLException {
        for (SchemaObject table :
                SchemaReader.of(writer.connection()).in("present").ownTables()) {
            writer.execute(table.sql());
            if (table.name().equals(CommandParts.TABLE)) {
                CommandParts.copy(writer, "present", command, state.logClockMillis());
            } else {
                writer.execute("INSERT INTO main." + table.name() + " SELECT * FROM present." + table.name());
            }
        }
    }

    /** Converts an I/O failure. A full disk becomes SQLITE_FULL, so that the node waits for space as for any entry. */
    static SQLException failure(IOException cause, long bytes, Path file) {
        SQLException failure;
        try {
            DatabaseCopies.checkDiskSpace(bytes, Disks.directoryOf(file));
            failure = new SQLiteException(String.valueOf(cause.getMessage()), SQLiteErrorCode.SQLITE_IOERR);
        } catch (IOException full) {
            failure = new SQLiteException(String.valueOf(full.getMessage()), SQLiteErrorCode.SQLITE_FULL);
        }
        failure.addSuppressed(cause); // not as its cause: ApplyFailures goes by the code of the root cause
        return failure;
    }
}
