package io.lightraft.sql.feed;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.WriteConnection;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Appends to the stored feed, and trims it. Each change holds the size of all changes up to it, so appending writes no
 * counter. The fields only cache what the tables say, and are read again after a rollback.
 */
final class ChangeLog {

    /** What a change takes in the file besides its rows, roughly. */
    private static final int BYTES_PER_CHANGE = 50;

    /** An entry may trim this many changes, or as many bytes as it added if that is more. */
    private static final int TRIMMED_PER_ENTRY = 64;

    /** A full feed is trimmed by this fraction more than needed, so that not every write has to trim. */
    private static final int SLACK_DIVISOR = 64;

    /** One transaction may take this fraction of the feed's size. */
    private static final int TRANSACTION_DIVISOR = 4;

    private static final String APPEND = """
            INSERT INTO main._lightraft_changes(number, seed, entry_index, time_millis, log_millis, total_bytes,
              transaction_start, op, layout, old_row, new_row)
            VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";

    /** Reads the fields that {@link #load} sets, in that order. */
    private static final String STATE = """
            SELECT coalesce(c.number, trimmed_number), coalesce(c.total_bytes, trimmed_bytes),
              trimmed_number, trimmed_bytes,
              coalesce((SELECT log_millis FROM main._lightraft_changes ORDER BY number LIMIT 1), 0)
            FROM main._lightraft_feed
            LEFT JOIN (SELECT number, total_bytes FROM main._lightraft_changes ORDER BY number DESC LIMIT 1) AS c""";

    private static final String OLDEST =
            "SELECT number, seed, log_millis, total_bytes FROM main._lightraft_changes ORDER BY number";

    private static final String NOTE_TRIMMED = """
            REPLACE INTO main._lightraft_trimmed
            SELECT l.name, max(c.number) FROM main._lightraft_changes AS c
            CROSS JOIN main._lightraft_layouts AS l ON l.id = c.layout
            WHERE c.number <= ? GROUP BY l.name COLLATE NOCASE""";

    private final WriteConnection writer;
    private final RawStatements statements;
    private final Map<Change.Layout, Long> layouts = new HashMap<>();
    /** The connection's count of rollbacks when the fields were read; -1 before they first are. */
    private long loadedAtRollback = -1;

    private long newestNumber;
    private long totalBytes;
    private long trimmedNumber;
    private long trimmedBytes;
    /** The log's clock at the oldest change, if there is one. */
    private long oldestMillis;
    /** The number that all consumers have reached; null if it must be read again. */
    private @Nullable Long consumedNumber;

    private long numberBeforeTransaction;
    private long bytesBeforeTransaction;

    ChangeLog(WriteConnection writer) {
        this.writer = writer;
        statements = new RawStatements(writer.cache());
    }

    /** Call this before anything else, in each entry. */
    void load() throws SQLException {
        if (loadedAtRollback != writer.rollbacks()) {
            Iterator<@Nullable Object> state =
                    Objects.requireNonNull(statements.run(STATE)).iterator();
            newestNumber = nextNumber(state);
            totalBytes = nextNumber(state);
            trimmedNumber = nextNumber(state);
            trimmedBytes = nextNumber(state);
            oldestMillis = nextNumber(state);
            consumedNumber = null;
            layouts.clear();
            loadedAtRollback = writer.rollbacks();
        }
    }

    private static long nextNumber(Iterator<@Nullable Object> row) {
        return (Long) Objects.requireNonNull(row.next());
    }

    long newestNumber() {
        return newestNumber;
    }

    /** Returns the size of all changes ever appended. */
    long totalBytes() {
        return totalBytes;
    }

    void beginTransaction() {
        numberBeforeTransaction = newestNumber;
        bytesBeforeTransaction = totalBytes;
    }

    /** Whether the transaction is so large that it would push too much else out of the feed. */
    boolean isTransactionOversized() {
        return totalBytes - bytesBeforeTransaction > writer.limits().changeBytes() / TRANSACTION_DIVISOR;
    }

    void undoTransaction() throws SQLException {
        statements.run("DELETE FROM main._lightraft_changes WHERE number > ?", numberBeforeTransaction);
        newestNumber = numberBeforeTransaction;
        totalBytes = bytesBeforeTransaction;
    }

    void append(ChangeRecorder.Entry entry, Change.Op op, Change.Layout layout) throws SQLException {
        append(entry, op, layout, RawStatements.NO_BYTES, RawStatements.NO_BYTES);
    }

    void append(ChangeRecorder.Entry entry, Change.Op op, Change.Layout layout, byte[] before, byte[] after)
            throws SQLException {
        if (newestNumber == trimmedNumber) {
            oldestMillis = entry.logMillis();
        }
        newestNumber++;
        totalBytes += BYTES_PER_CHANGE + before.length + after.length;
        statements.run(
                APPEND,
                newestNumber,
                Long.hashCode(entry.seed()),
                entry.index(),
                entry.timeMillis(),
                entry.logMillis(),
                totalBytes,
                numberBeforeTransaction + 1,
                op.code(),
                layoutId(layout),
                nullIfAbsent(before),
                nullIfAbsent(after));
    }

    private static byte @Nullable [] nullIfAbsent(byte[] row) {
        return row.length == 0 ? null : row;
    }

    /** Returns the id of a layout, which is stored first if it is new. */
    private long layoutId(Change.Layout layout) throws SQLException {
        Long id = layouts.get(layout);
        if (id == null) {
            byte[] key = RowCodec.encodeNames(layout.key());
            Object[] names = {layout.table(), key, RowCodec.encodeNames(layout.columns())};
            String find = "SELECT id FROM main._lightraft_layouts WHERE (name, key_names, column_names) = (?, ?, ?)";
            if (statements.run(find, names) == null) {
                statements.run("INSERT INTO main._lightraft_layouts VALUES(NULL, ?, ?, ?)", names);
            }
            id = writer.number(find, names);
            layouts.put(layout, id);
        }
        return id;
    }

    void forgetConsumers() {
        consumedNumber = null;
    }

    /**
     * Removes some of the oldest changes: those that have expired and that all consumers have passed, and any if the
     * feed is too large.
     *
     * @param addedBytes the size of what the entry has appended
     */
    void trim(long logMillis, long addedBytes, Rules rules) throws SQLException {
        long maxBytes = writer.limits().changeBytes();
        long expiredBefore = logMillis - writer.limits().changeKeepMillis();
        boolean full = totalBytes - trimmedBytes > maxBytes;
        if (newestNumber == trimmedNumber) {
            return;
        }
        if (!full && !isExpired(trimmedNumber + 1, oldestMillis, expiredBefore)) {
            return;
        }
        long keptBytes = full ? maxBytes - maxBytes / SLACK_DIVISOR : maxBytes;
        int seed = passOldest(keptBytes, expiredBefore, addedBytes);
        if (rules.tracksTrimmedTables()) {
            statements.run(NOTE_TRIMMED, trimmedNumber);
        }
        statements.run("DELETE FROM main._lightraft_changes WHERE number <= ?", trimmedNumber);
        statements.run(
                "UPDATE main._lightraft_feed SET trimmed_number = ?, trimmed_seed = ?, trimmed_bytes = ?",
                trimmedNumber,
                seed,
                trimmedBytes);
    }

    /**
     * Counts the oldest changes as trimmed while they are due, up to one entry's share.
     *
     * @return the seed of the last of them
     */
    private int passOldest(long keptBytes, long expiredBefore, long addedBytes) throws SQLException {
        long lastNumber = trimmedNumber + TRIMMED_PER_ENTRY;
        long lastBytes = trimmedBytes + addedBytes;
        int seed = 0;
        try (PreparedStatement select = ((Connection) writer.connection()).prepareStatement(OLDEST);
                ResultSet change = select.executeQuery()) {
            while (change.next()) {
                oldestMillis = change.getLong("log_millis");
                boolean due = totalBytes - trimmedBytes > keptBytes
                        || isExpired(trimmedNumber + 1, oldestMillis, expiredBefore);
                boolean hasDoneItsShare = trimmedNumber >= lastNumber && trimmedBytes >= lastBytes;
                if (!due || hasDoneItsShare) {
                    break;
                }
                trimmedNumber = change.getLong("number");
                seed = change.getInt("seed");
                trimmedBytes = change.getLong("total_bytes");
            }
        }
        return seed;
    }

    private boolean isExpired(long number, long logMillis, long expiredBefore) throws SQLException {
        if (logMillis >= expiredBefore) {
            return false;
        }
        if (consumedNumber == null) {
            consumedNumber =
                    writer.number("SELECT coalesce(min(number), ?) FROM main._lightraft_consumers", Long.MAX_VALUE);
        }
        return number <= consumedNumber;
    }
}
