package io.lightraft.sql.apply;

import io.lightraft.common.ContentDigest;
import io.lightraft.common.DaemonThreads;
import io.lightraft.common.DroppedWrites;
import io.lightraft.node.api.state.StateHashes;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.FileUser;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.table.AppliedState;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteJDBCLoader;

/**
 * Hashes of this node's state, for comparison with other nodes: the running hash at recent indexes, and a hash of all
 * content as of one index. The content is hashed while writes continue: the apply worker opens a snapshot right after
 * the entry, and a separate thread reads it. Thread-safe.
 */
public final class SqliteHashes implements StateHashes, FileUser {

    private static final Logger log = LoggerFactory.getLogger(SqliteHashes.class);

    private static final int MAX_KEPT_HASHES = 1 << 14;

    /**
     * How many content hashes may run at once: one for each node that may be asked. Each snapshot keeps the write-ahead
     * log from being reset.
     */
    private static final int MAX_SNAPSHOTS = 7;

    private static final long INTERRUPT_AGAIN_MILLIS = 10;

    /** No entry has this index. */
    private static final long NO_INDEX = 0;

    private final OpenDatabase database;
    private final DamageCheck damage;
    /** The most recent indexes, each at its {@link #slot}; {@link #NO_INDEX} where there is none. */
    private final long[] indexes = new long[MAX_KEPT_HASHES];

    private final long[] runningHashes = new long[MAX_KEPT_HASHES];
    private final DroppedWrites[] dropped = new DroppedWrites[MAX_KEPT_HASHES];

    /** The same as of the latest content hashes, by index. Those may take longer than their slots last. */
    private final NavigableMap<Long, DroppedWrites> droppedAtContent = new TreeMap<>();

    private final List<BiConsumer<Long, ContentDigest>> listeners = new CopyOnWriteArrayList<>();
    private final Set<SQLiteConnection> snapshots = new HashSet<>();
    /** How many threads may still report a hash. They do so after they have closed their snapshot. */
    private int hashingThreads;

    private boolean suspended;

    SqliteHashes(OpenDatabase database) {
        this.database = database;
        damage = new DamageCheck(database);
        applied(List.of(database.state()));
    }

    /**
     * Returns the SQLite version and the processor architecture. Nodes that differ in these may compute differently.
     */
    @Override
    public String engine() {
        return SQLiteJDBCLoader.getVersion() + " " + System.getProperty("os.arch");
    }

    @Override
    public DamageCheck damage() {
        return damage;
    }

    @Override
    public byte[] contentCommand() {
        return CommandCodec.encode(new Command.HashContent());
    }

    /** Records the running hashes of states. Pass only states that are committed. */
    synchronized void applied(List<AppliedState> states) {
        for (AppliedState state : states) {
            indexes[slot(state.index())] = state.index();
            runningHashes[slot(state.index())] = state.runningHash();
            dropped[slot(state.index())] = state.dropped();
        }
    }

    private static int slot(long index) {
        return (int) (index % MAX_KEPT_HASHES);
    }

    @Override
    public synchronized @Nullable String runningHash(long index) {
        return isKept(index) ? String.format("%016x", runningHashes[slot(index)]) : null;
    }

    private boolean isKept(long index) {
        return index > NO_INDEX && indexes[slot(index)] == index;
    }

    @Override
    public synchronized Optional<DroppedWrites> droppedWrites(long index) {
        return Optional.ofNullable(isKept(index) ? dropped[slot(index)] : droppedAtContent.get(index));
    }

    @Override
    public void onContent(BiConsumer<Long, ContentDigest> listener) {
        listeners.add(listener);
    }

    /**
     * Hashes the content as it is between two transactions. Does nothing while suspended, or when too many others are still
     * being hashed.
     */
    void hashContent() throws SQLException {
        try {
            openSnapshotAndHash();
        } catch (SQLException e) {
            if (!damage.notice(e)) {
                throw e;
            }
        }
    }

    private synchronized void openSnapshotAndHash() throws SQLException {
        if (suspended) {
            return;
        }
        long index = database.state().index();
        if (snapshots.size() == MAX_SNAPSHOTS) {
            log.warn("Skipped the content hash at index {}: earlier hashes are still being computed", index);
            return;
        }
        SQLiteConnection snapshot = SqliteConnections.openReader(database.file(), database.limits());
        try {
            // Otherwise suspend() would have to wait for slow functions.
            ContentHash.prepare(snapshot, database.limits(), new Rules(database.rulesVersion()));
            SqliteConnections.execute(snapshot, "BEGIN");
            SqliteConnections.execute(snapshot, "SELECT applied_index FROM _lightraft_state"); // opens the snapshot
            startHashing(snapshot, index);
        } catch (SQLException | RuntimeException | OutOfMemoryError e) {
            SqliteConnections.closeAfter(e, snapshot);
            throw e;
        }
        droppedAtContent.put(index, database.state().dropped());
        if (droppedAtContent.size() > 2 * MAX_SNAPSHOTS) {
            droppedAtContent.pollFirstEntry();
        }
        snapshots.add(snapshot); // the thread needs this object's lock to remove it
        hashingThreads++;
    }

    private void startHashing(SQLiteConnection snapshot, long index) {
        String node = MDC.get("node");
        Thread thread = DaemonThreads.create("content-hash-" + database.file().getFileName(), () -> {
            MDC.put("node", node);
            try {
                // The report may cause the next request, which must find the snapshot closed.
                hashAndClose(snapshot, index)
                        .ifPresent(digest -> listeners.forEach(listener -> listener.accept(index, digest)));
            } finally {
                threadEnded();
            }
        });
        thread.start();
    }

    /**
     * Returns the index as of which all nodes hash their content, given the results of the entry that requested it.
     * If that entry was refused, it returns an index at which nothing is hashed.
     */
    public static long index(List<StatementResult> results) {
        if (results.get(0) instanceof StatementResult.Rows rows
                && rows.rows().get(0).get(0) instanceof Long index) {
            return index;
        }
        return NO_INDEX;
    }

    private Optional<ContentDigest> hashAndClose(SQLiteConnection snapshot, long index) {
        try {
            if (damage.finding().isPresent()) {
                damage.check(); // the damaged table may have been dropped since
            }
            ContentDigest digest = ContentHash.digest(snapshot, damage::check);
            log.info("Content hash at index {}: {}", index, digest.hash());
            return Optional.of(digest);
        } catch (SQLException e) {
            damage.notice(e);
            log.warn(
                    "Can't compute the content hash at index {}: {}",
                    index,
                    SqlErrors.forLog(SqlErrors.code(e), SqlErrors.message(e)));
            return Optional.empty();
        } finally {
            discard(snapshot);
        }
    }

    private synchronized void discard(SQLiteConnection snapshot) {
        snapshots.remove(snapshot);
        try {
            SqliteConnections.close(snapshot);
        } catch (SQLException e) {
            log.warn("Failed to close a read connection to {}: {}", database.file(), SqlErrors.message(e));
        }
    }

    private synchronized void threadEnded() {
        hashingThreads--;
        notifyAll();
    }

    /** Interrupts all running content hashes, and waits until their connections are closed and none can be reported. */
    @Override
    public synchronized void suspend() {
        suspended = true;
        try {
            while (hashingThreads > 0) {
                for (SQLiteConnection snapshot : snapshots) {
                    snapshot.getDatabase().interrupt();
                }
                wait(INTERRUPT_AGAIN_MILLIS); // an interrupt between two statements has no effect on the second
            }
        } catch (SQLException e) {
            throw new NodeFault("can't interrupt the content hash query on " + database.file(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Allows hashing again, and forgets the earlier running hashes, because the file has been replaced. */
    @Override
    public synchronized void resume() {
        suspended = false;
        Arrays.fill(indexes, NO_INDEX);
        droppedAtContent.clear();
        applied(List.of(database.state()));
    }
}
