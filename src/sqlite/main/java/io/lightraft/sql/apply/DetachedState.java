package io.lightraft.sql.apply;

import io.lightraft.common.ContentDigest;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.node.api.state.UnappliableEntryException;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.table.AppliedState;
import io.lightraft.sql.table.InternalTables;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.springframework.dao.DataAccessException;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteJDBCLoader;

/** A copy of the database outside any node, as in a restore, to which later entries can be applied. Not thread-safe. */
public final class DetachedState implements AutoCloseable {

    private final SqliteStateMachine machine;

    private DetachedState(SqliteStateMachine machine) {
        this.machine = machine;
    }

    /**
     * Opens a copy of the database.
     *
     * @throws IOException if it is damaged, or was written by a newer release
     */
    public static DetachedState open(Path copy) throws IOException {
        DatabaseCopies.checkFormat(copy);
        try {
            SqliteStateMachine machine = SqliteStateMachine.open(copy, ClusterLimits.DEFAULT);
            machine.suspendHashes();
            machine.damage().differing().keepNoFile();
            return new DetachedState(machine);
        } catch (NodeFault e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    public AppliedPosition applied() {
        return machine.applied();
    }

    /**
     * Applies entries to the copy.
     *
     * @throws IOException if the disk is full or fails, or this machine or release can't apply the entries
     */
    public void apply(List<CommittedEntry> entries) throws IOException {
        try {
            machine.applyAll(entries);
        } catch (FailedEntryException | UnappliableEntryException | NodeFault e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** See {@link SqliteStateMachine#outcomeOf}. */
    public OptionalInt outcomeOf(long index) {
        return machine.outcomeOf(index);
    }

    /** Describes the first row that a write set has found different from the leader's, with the index of its entry. */
    public Optional<String> firstDifferingRow() {
        return machine.damage().differing().first();
    }

    /** Returns the index of that entry, or 0 if there is none. */
    public long firstDifferingIndex() {
        return machine.damage().differing().firstIndex();
    }

    /** Applies the next entry, and reports what each of its statements did. */
    public EntryStatements.Outcome apply(CommittedEntry entry, EntryStatements.Listener listener) throws IOException {
        try {
            return new EntryStatements(machine).apply(entry, listener);
        } catch (SQLException | FailedEntryException | UnappliableEntryException | NodeFault e) {
            throw new IOException("can't replay entry " + entry.index() + ": " + NodeFault.reason(e), e);
        }
    }

    /** Applies only the first statements of the next entry. No entry can be applied after that. */
    public void applyFirst(CommittedEntry entry, int statements) throws IOException {
        try {
            new EntryStatements(machine).applyFirst(entry, statements);
        } catch (SQLException e) {
            throw new IOException(
                    "entry " + entry.index() + " can't be replayed up to that statement: " + SqlErrors.message(e), e);
        }
    }

    /** Makes the copy the initial state of a new cluster. */
    public void begin(AppliedPosition beginning, UUID lineage) throws IOException {
        try {
            machine.database().recover(beginning, lineage);
        } catch (SQLException e) {
            throw new IOException("can't write to " + machine.file() + ": " + SqlErrors.message(e), e);
        }
    }

    /** Closes the file, which is then complete without a write-ahead log. */
    @Override
    public void close() {
        machine.close();
    }

    /** Returns the version of SQLite that this process uses. */
    public static String sqliteRelease() {
        return SQLiteJDBCLoader.getVersion();
    }

    /** Reads the state that a copy had when it was made. */
    public static AppliedState stateOf(Path copy) throws IOException {
        try (SQLiteConnection connection = SqliteConnections.openCopy(copy)) {
            return InternalTables.readState(SqliteConnections.jdbc(connection));
        } catch (SQLException | DataAccessException e) {
            throw new IOException("can't read " + copy + ": " + NodeFault.reason(e), e);
        }
    }

    /**
     * Returns a hash of everything that users can see in a copy. Equal copies have equal hashes. Reads the whole file.
     */
    public static String contentHash(Path copy) throws IOException {
        return contentDigest(copy).hash();
    }

    /** Like {@link #contentHash}, with the hashes of the parts. */
    public static ContentDigest contentDigest(Path copy) throws IOException {
        try (SQLiteConnection connection = SqliteConnections.openReader(copy, ClusterLimits.DEFAULT)) {
            Rules rules = new Rules(InternalTables.version(SqliteConnections.jdbc(connection)));
            ContentHash.prepare(connection, ClusterLimits.DEFAULT, rules);
            return ContentHash.digest(connection, () -> {});
        } catch (SQLException | DataAccessException e) {
            throw new IOException("can't read " + copy + ": " + NodeFault.reason(e), e);
        }
    }
}
