package io.lightraft.sql.table;

import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.ResultCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Stores the idempotency keys of writes, with the results of those writes. The store is replicated state, changed in
 * the transaction of the entry. It depends only on the log, so it is equal on every node: it uses the log's clock, and
 * the oldest keys are those that came first in the log.
 *
 * <p>There are two kinds of keys. A key that a client chose lives as long as the cluster's settings say. A short-lived
 * key is looked up within minutes or never. It belongs either to an interactive transaction, whose session uses it to
 * find the outcome of a COMMIT whose answer was lost, or {@linkplain IdempotencyKey#isOfDriver to a driver}.
 * Short-lived keys are numerous, so they have their own table and don't evict clients' keys.
 *
 * <p>A missing key either never existed or was forgotten: {@link #remembersSince} tells which.
 *
 * <p>The tables have no rowid, so that writing to them leaves last_insert_rowid() alone. Keys are numbered without
 * gaps, and the lowest number is forgotten first. Used on the apply thread.
 */
public final class IdempotencyStore {

    /** How long a short-lived key is remembered, unless there are too many. */
    public static final long SHORT_LIFETIME_MILLIS = 600_000;

    private static final String OF_CLIENTS = "_lightraft_keys";
    /** The table of transactions' keys, under rules before version 4. */
    static final String OF_TRANSACTIONS = "_lightraft_commits";

    private static final int MAX_TRANSACTIONS = 10_000;

    // The limits of a new cluster, which its database then keeps.
    private static final int INITIAL_MAX_KEYS = 65_536;
    private static final int INITIAL_MAX_RESULT_BYTES = 8_192;

    /**
     * An entry advances the log's clock by at most the key lifetime divided by this, so that one wrong clock can't
     * expire all keys.
     */
    private static final int STEPS_PER_LIFETIME = 10;

    private static final int MAX_EXPIRED_PER_ENTRY = 64;
    private static final int MAX_MESSAGE_CHARS = 500;

    private static final String CREATE_LIMITS = """
            CREATE TABLE _lightraft_key_limits(
              id INTEGER PRIMARY KEY CHECK (id = 1),
              lifetime_millis INTEGER NOT NULL,
              max_keys INTEGER NOT NULL,
              max_result_bytes INTEGER NOT NULL) STRICT""";

    /** The tables that may hold a key. New keys go into the first; any other dates from older rules. */
    private record Tables(List<String> names, String existsQuery) {

        static final Tables CLIENTS = named(OF_CLIENTS);
        static final Tables TRANSACTIONS = named(OF_TRANSACTIONS);
        static final Tables SHORT_LIVED_OR_CLIENTS = named(ShortLivedKeys.TABLE, OF_CLIENTS);
        static final Tables SHORT_LIVED_OR_TRANSACTIONS = named(ShortLivedKeys.TABLE, OF_TRANSACTIONS);

        private static Tables named(String... names) {
            String existsQuery = Stream.of(names)
                    .map(table -> "SELECT 1 FROM " + table + " WHERE key = ?1")
                    .collect(Collectors.joining(" UNION ALL "));
            return new Tables(List.of(names), existsQuery);
        }

        static Tables of(IdempotencyKey key, boolean hasShortLived) {
            if (key.isOfTransaction()) {
                return hasShortLived ? SHORT_LIVED_OR_TRANSACTIONS : TRANSACTIONS;
            }
            return hasShortLived && key.isOfDriver() ? SHORT_LIVED_OR_CLIENTS : CLIENTS;
        }
    }

    private final WriteConnection writer;
    private final long lifetimeMillis;
    private final long maxKeys;
    private final int maxResultBytes;
    private final boolean hasShortLived;
    private final ShortLivedKeys shortLived;

    /** Opens the store, with the limits that the database keeps. */
    public IdempotencyStore(WriteConnection writer) throws SQLException {
        this.writer = writer;
        shortLived = new ShortLivedKeys(writer);
        lifetimeMillis = writer.number("SELECT lifetime_millis FROM _lightraft_key_limits");
        maxKeys = writer.number("SELECT max_keys FROM _lightraft_key_limits");
        maxResultBytes = (int) writer.number("SELECT max_result_bytes FROM _lightraft_key_limits");
        hasShortLived = hasShortLived(writer.connection());
    }

    /** Creates the table of clients' keys, inside the transaction that creates the other internal tables. */
    static void create(WriteConnection writer) throws SQLException {
        createTable(writer, OF_CLIENTS);
        writer.execute(CREATE_LIMITS);
        // The lifetime is set afterwards, with the cluster's other settings.
        writer.execute(
                "INSERT INTO _lightraft_key_limits(id, lifetime_millis, max_keys, max_result_bytes) VALUES(1, 0, ?, ?)",
                INITIAL_MAX_KEYS,
                INITIAL_MAX_RESULT_BYTES);
    }

    /** Makes the table of short-lived keys, which came with version 4 of the rules. */
    static void createShortLived(WriteConnection writer) throws SQLException {
        createTable(writer, ShortLivedKeys.TABLE);
    }

    static void dropShortLived(WriteConnection writer) throws SQLException {
        writer.execute("DROP TABLE " + ShortLivedKeys.TABLE);
    }

    static void createTable(WriteConnection writer, String name) throws SQLException {
        writer.execute("""
                CREATE TABLE %s(
                  key TEXT PRIMARY KEY,
                  number INTEGER NOT NULL UNIQUE,
                  request_hash TEXT NOT NULL,
                  clock_millis INTEGER NOT NULL,
                  results BLOB,
                  summary TEXT) STRICT, WITHOUT ROWID""".formatted(name));
    }

    private static boolean hasShortLived(Connection connection) throws SQLException {
        return new Rules(InternalTables.version(SqliteConnections.jdbc(connection))).storesShortLivedKeys();
    }

    /** Returns the log's clock after an entry. It never goes back, and never jumps far ahead. */
    public long advance(long logClockMillis, long entryClockMillis) {
        if (logClockMillis == 0) {
            return entryClockMillis;
        }
        long furthest = logClockMillis + Math.max(1, lifetimeMillis / STEPS_PER_LIFETIME);
        return Math.max(logClockMillis, Math.min(entryClockMillis, furthest));
    }

    /**
     * Returns the stored results for a key, so that its command need not run; null if the key is new. Also deletes
     * expired keys.
     *
     * @param logClockMillis the log's clock at this entry
     */
    @Nullable
    public List<StatementResult> find(IdempotencyKey key, long logClockMillis) throws SQLException {
        Tables tables = Tables.of(key, hasShortLived);
        if (tables.names.contains(OF_CLIENTS)) {
            long expired = logClockMillis - lifetimeMillis;
            writer.execute(
                    "DELETE FROM _lightraft_keys WHERE clock_millis <= ? AND number IN"
                            + " (SELECT number FROM _lightraft_keys ORDER BY number LIMIT " + MAX_EXPIRED_PER_ENTRY
                            + ")",
                    expired);
            writer.execute("DELETE FROM _lightraft_keys WHERE key = ? AND clock_millis <= ?", key.text(), expired);
        }
        return readIfPresent(writer, key, tables);
    }

    /** Finds the results of a key in a transaction's snapshot, where nothing expires. */
    public static @Nullable List<StatementResult> find(WriteConnection writer, IdempotencyKey key, Rules rules)
            throws SQLException {
        return readIfPresent(writer, key, Tables.of(key, rules.storesShortLivedKeys()));
    }

    private static @Nullable List<StatementResult> readIfPresent(
            WriteConnection writer, IdempotencyKey key, Tables tables) throws SQLException {
        // Nearly all keys are new, and this query stays prepared.
        boolean exists = writer.number(tables.existsQuery, key.text()) > 0;
        return exists ? read(writer.connection(), key, tables) : null;
    }

    /** Finds the results of a key in a reader's snapshot, where nothing expires. */
    public static @Nullable List<StatementResult> find(Connection connection, IdempotencyKey key) throws SQLException {
        return read(connection, key, Tables.of(key, hasShortLived(connection)));
    }

    private static @Nullable List<StatementResult> read(Connection connection, IdempotencyKey key, Tables tables)
            throws SQLException {
        for (String table : tables.names) {
            try (PreparedStatement select = connection.prepareStatement(
                    "SELECT request_hash, results, summary FROM " + table + " WHERE key = ?")) {
                select.setString(1, key.text());
                try (ResultSet row = select.executeQuery()) {
                    if (row.next()) {
                        return results(key, row);
                    }
                }
            }
        }
        return null;
    }

    private static List<StatementResult> results(IdempotencyKey key, ResultSet row) throws SQLException {
        if (!row.getString("request_hash").equals(key.requestHash())) {
            return List.of(new StatementResult.Failed(
                    SqlErrors.KEY_REUSED,
                    "the idempotency key \"" + key.text()
                            + "\" was already used for a different request. Nothing was done; send this"
                            + " request with a new key."));
        }
        byte[] results = row.getBytes("results");
        return results != null
                ? ResultCodec.decode(results)
                : List.of(new StatementResult.Failed(SqlErrors.RESULT_NOT_KEPT, row.getString("summary")));
    }

    /**
     * Whether a key stored at that time or later would still be found. If so, a missing key was never stored.
     *
     * @param clockMillis the log's clock at an entry before the key can have arrived
     */
    public static boolean remembersSince(Connection connection, IdempotencyKey key, long clockMillis)
            throws SQLException {
        for (String table : Tables.of(key, hasShortLived(connection)).names) {
            // The clock never goes back, so no forgotten key is younger than the oldest remaining one. If that has the
            // number 1, none was forgotten.
            String notEvicted = "SELECT ? > clock_millis OR number = 1 FROM " + table + " ORDER BY number LIMIT 1";
            String notExpired =
                    "SELECT ? > log_clock_millis - lifetime_millis FROM _lightraft_state, _lightraft_key_limits";
            if (!holds(connection, notEvicted, clockMillis)) {
                return false;
            }
            if (table.equals(OF_CLIENTS) && !holds(connection, notExpired, clockMillis)) {
                return false;
            }
        }
        return true;
    }

    /** Runs a query for a condition on a time. Without a row, the condition holds. */
    private static boolean holds(Connection connection, String condition, long clockMillis) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(condition)) {
            select.setLong(1, clockMillis);
            try (ResultSet row = select.executeQuery()) {
                return !row.next() || row.getBoolean(1);
            }
        }
    }

    /**
     * Stores the results of a command with a new key. They include the text of failures, whose length decides whether
     * they fit. So rewording a failure that a write can get in the applier needs a new version of the rules.
     */
    public void remember(IdempotencyKey key, List<StatementResult> results, boolean atomic, long logClockMillis)
            throws SQLException {
        byte[] encoded = ResultCodec.encode(results);
        boolean fits = encoded.length <= maxResultBytes;
        String table = Tables.of(key, hasShortLived).names.get(0);
        boolean isShortLived = table.equals(ShortLivedKeys.TABLE);
        long number = isShortLived ? shortLived.nextNumber() : writer.number("SELECT max(number) FROM " + table) + 1;
        byte[] keptResults = fits ? encoded : null;
        String summary = fits ? null : summary(results, atomic);
        writer.execute(
                "INSERT INTO " + table + " VALUES(?, ?, ?, ?, ?, ?)",
                key.text(),
                number,
                key.requestHash(),
                logClockMillis,
                keptResults,
                summary);

        if (isShortLived) {
            shortLived.expire(logClockMillis);
        } else {
            writer.execute(
                    "DELETE FROM " + table + " WHERE number <= ?",
                    number - (key.isOfTransaction() ? MAX_TRANSACTIONS : maxKeys));
        }
    }

    /** Returns the message that is stored in place of results that are too large. */
    private static String summary(List<StatementResult> results, boolean atomic) {
        return "this write came before with the same idempotency key and was not repeated; its result was too large to"
                + " be kept, but " + outcome(results, atomic);
    }

    private static String outcome(List<StatementResult> results, boolean atomic) {
        List<StatementResult.Failed> failures = results.stream()
                .filter(StatementResult.Failed.class::isInstance)
                .map(StatementResult.Failed.class::cast)
                .toList();
        if (failures.isEmpty()) {
            return "it was done";
        }
        String first = StringUtils.truncate(failures.get(0).message(), MAX_MESSAGE_CHARS);
        if (atomic) {
            return "nothing was done, as a statement failed: " + first;
        }
        return failures.size() + " of its " + results.size() + " statements failed, the first with: " + first;
    }
}
