package io.lightraft.sql.table;

import io.lightraft.common.DroppedWrites;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.SchemaReader;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Lightraft's own tables inside the database. They are written in the transaction of the entries that they describe,
 * and copied with the file. Entries insert no rows into those with a rowid, and only update the single state row, so
 * last_insert_rowid() is not affected.
 */
public final class InternalTables {

    // The versions of the rules that added tables.
    private static final int WITH_COMMAND_PARTS = 2;
    private static final int WITH_REGISTRY = 3;
    private static final int WITH_SHORT_LIVED_KEYS = 4;
    private static final int WITH_FEED = 5;
    private static final int WITH_TRIMMED_TABLES = 6;

    /** No new cluster has ever gone back further than to this version. */
    private static final int OLDEST_DOWNGRADE = 3;

    /** The name of {@link AppliedState#dropped} in the registry. */
    private static final String DROPPED_WRITES = "dropped-writes";

    private static final String CREATE_STATE = """
            CREATE TABLE _lightraft_state(
              id INTEGER PRIMARY KEY CHECK (id = 1),
              format_version INTEGER NOT NULL,
              applied_index INTEGER NOT NULL,
              applied_term INTEGER NOT NULL,
              conf_state TEXT NOT NULL,
              log_clock_millis INTEGER NOT NULL,
              last_insert_rowid INTEGER NOT NULL,
              rows_affected INTEGER NOT NULL,
              last_sql_index INTEGER NOT NULL,
              outcome_hash INTEGER NOT NULL,
              opcode_budget INTEGER NOT NULL,
              max_returned_bytes INTEGER NOT NULL,
              max_statement_bytes INTEGER NOT NULL,
              max_value_bytes INTEGER NOT NULL,
              foreign_keys INTEGER NOT NULL) STRICT""";
    private static final List<String> CREATE_OTHERS = List.of(
            // Always empty, but part of the format.
            "CREATE TABLE _lightraft_rowid(id INTEGER PRIMARY KEY) STRICT",
            // Entries that an operator has told every node to skip. They are applied as if they were empty.
            "CREATE TABLE _lightraft_skips(entry_index INTEGER PRIMARY KEY) STRICT",
            // Where the members can be reached.
            """
            CREATE TABLE _lightraft_members(
              node_id INTEGER PRIMARY KEY,
              client_address TEXT NOT NULL,
              rpc_address TEXT NOT NULL,
              http_address TEXT NOT NULL,
              stays_learner INTEGER NOT NULL) STRICT, WITHOUT ROWID""",
            // Each beginning of the cluster: the first, and each time one node went on alone after losing the others.
            "CREATE TABLE _lightraft_recoveries(entry_index INTEGER PRIMARY KEY,"
                    + " entry_term INTEGER NOT NULL, lineage TEXT NOT NULL) STRICT");
    /** The state before the first entry. Its parameters are the format version and the Raft configuration. */
    private static final String INSERT_STATE =
            "INSERT INTO _lightraft_state VALUES(1, ?, 0, 0, ?, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)";

    private static final String UPDATE_STATE =
            "UPDATE _lightraft_state SET applied_index=?, applied_term=?, conf_state=?, log_clock_millis=?,"
                    + " last_insert_rowid=?, rows_affected=?, last_sql_index=?, outcome_hash=? WHERE id=1";

    private record SettingColumn(String table, String name) {}

    /** The column of each setting of the cluster, by its name in lightraft.toml. */
    private static final Map<String, SettingColumn> COLUMNS = Map.of(
            "steps", new SettingColumn("_lightraft_state", "opcode_budget"),
            "returnedBytes", new SettingColumn("_lightraft_state", "max_returned_bytes"),
            "statementBytes", new SettingColumn("_lightraft_state", "max_statement_bytes"),
            "valueBytes", new SettingColumn("_lightraft_state", "max_value_bytes"),
            "foreignKeys", new SettingColumn("_lightraft_state", "foreign_keys"),
            "keyLifetimeMs", new SettingColumn("_lightraft_key_limits", "lifetime_millis"),
            "changeKeepMs", new SettingColumn("_lightraft_feed", "keep_millis"),
            "changeBytes", new SettingColumn("_lightraft_feed", "max_bytes"));

    private InternalTables() {}

    /**
     * Creates the tables if the file is still empty, and checks the format version.
     *
     * @throws IllegalStateException if the file holds another database, or was written by a newer release
     */
    public static void prepare(WriteConnection writer, ClusterLimits limits) throws SQLException {
        SchemaReader schema = SchemaReader.of(writer.connection());
        if (!schema.contains("_lightraft_state")) {
            if (!schema.objects().isEmpty()) {
                throw new IllegalStateException(
                        "the file is a SQLite database that Lightraft did not create; move it out of the"
                                + " data directory, and import it with the load command");
            }
            create(writer, limits);
        }
        checkFormat(writer.jdbc());
        if (new Rules(version(writer.jdbc())).tracksTrimmedTables() && !schema.contains("_lightraft_trimmed")) {
            // Early builds of version 6 lacked it. It decides no entry's result, so each node may add it by itself.
            writer.begin();
            FeedTables.createTrimmed(writer);
            writer.commit();
        }
    }

    private static void create(WriteConnection writer, ClusterLimits limits) throws SQLException {
        writer.begin();
        writer.execute(CREATE_STATE);
        for (String table : CREATE_OTHERS) {
            writer.execute(table);
        }
        IdempotencyStore.create(writer);
        createAddedTables(writer, 1, Rules.NEWEST.version());
        writer.execute(INSERT_STATE, Rules.NEWEST.version(), ConfStateText.format(ConfState.EMPTY));
        change(writer, limits.seed().settingsByName());
        writer.commit();
    }

    /**
     * Checks that this release knows the database's format version.
     *
     * @throws IllegalStateException if a newer release wrote the database
     */
    public static void checkFormat(JdbcTemplate jdbc) {
        int version = version(jdbc);
        if (version < 1 || version > Rules.NEWEST.version()) {
            throw new IllegalStateException("the database has format version " + version
                    + ", which this release does not support (it supports up to " + Rules.NEWEST.version()
                    + "); start a newer release");
        }
    }

    public static int version(JdbcTemplate jdbc) {
        return (int) SqliteConnections.number(jdbc, "SELECT format_version FROM _lightraft_state");
    }

    /**
     * Switches to newer rules, at the same entry on every node. From then on, a node that doesn't know them refuses the
     * database. Call it within a transaction.
     */
    public static void raise(WriteConnection writer, int version) throws SQLException {
        createAddedTables(writer, version(writer.jdbc()), version);
        writer.execute("UPDATE _lightraft_state SET format_version = max(format_version, ?)", version);
    }

    /**
     * Goes back to the previous release's rules if a new cluster begins with them, because it has nodes of both
     * releases. Call it for the cluster's first command, within a transaction.
     */
    public static void downgradeForNewCluster(WriteConnection writer, int version) throws SQLException {
        int present = version(writer.jdbc());
        IntPredicate isUndone = added -> version < added && added <= present;
        if (version >= OLDEST_DOWNGRADE && isUndone.test(WITH_SHORT_LIVED_KEYS)) {
            IdempotencyStore.dropShortLived(writer);
        }
        if (isUndone.test(WITH_TRIMMED_TABLES)) {
            FeedTables.dropTrimmed(writer);
        }
        if (isUndone.test(WITH_FEED)) {
            FeedTables.drop(writer);
        }
        // For a still older version the table of short-lived keys stays, and so does the version that added it.
        int lowered = version >= OLDEST_DOWNGRADE ? version : WITH_SHORT_LIVED_KEYS;
        writer.execute("UPDATE _lightraft_state SET format_version = min(format_version, ?)", lowered);
    }

    /** Creates the tables that were added after one version of the rules, up to and including another. */
    private static void createAddedTables(WriteConnection writer, int from, int to) throws SQLException {
        IntPredicate isNew = added -> from < added && added <= to;
        if (isNew.test(WITH_COMMAND_PARTS)) {
            CommandParts.create(writer);
            IdempotencyStore.createTable(writer, IdempotencyStore.OF_TRANSACTIONS);
        }
        if (isNew.test(WITH_REGISTRY)) {
            writer.execute("CREATE TABLE _lightraft_registry(name TEXT PRIMARY KEY, value TEXT NOT NULL)"
                    + " STRICT, WITHOUT ROWID");
        }
        if (isNew.test(WITH_SHORT_LIVED_KEYS)) {
            IdempotencyStore.createShortLived(writer);
        }
        if (isNew.test(WITH_FEED)) {
            FeedTables.create(writer);
        }
        if (isNew.test(WITH_TRIMMED_TABLES)) {
            FeedTables.createTrimmed(writer);
        }
    }

    /** Stores or removes a text in the registry; see {@link io.lightraft.sql.command.Command.Register}. */
    public static void register(WriteConnection writer, String name, @Nullable String value) throws SQLException {
        writer.execute("DELETE FROM _lightraft_registry WHERE name = ?", name);
        if (value != null) {
            writer.execute("INSERT INTO _lightraft_registry VALUES(?, ?)", name, value);
        }
    }

    /** Returns all texts in the registry, by name. */
    public static Map<String, String> registry(JdbcTemplate jdbc) {
        Map<String, String> registry = new TreeMap<>();
        if (version(jdbc) >= WITH_REGISTRY) {
            jdbc.query("SELECT name, value FROM _lightraft_registry", row -> {
                registry.put(row.getString(1), row.getString(2));
            });
            registry.remove(DROPPED_WRITES);
        }
        return Collections.unmodifiableMap(registry);
    }

    public static AppliedState readState(JdbcTemplate jdbc) {
        return jdbc.queryForObject(
                "SELECT * FROM _lightraft_state",
                (row, number) -> new AppliedState(
                        row.getLong("applied_index"),
                        row.getLong("applied_term"),
                        ConfStateText.parse(row.getString("conf_state")),
                        row.getLong("log_clock_millis"),
                        row.getLong("last_insert_rowid"),
                        row.getLong("rows_affected"),
                        row.getLong("last_sql_index"),
                        row.getLong("outcome_hash"),
                        new Rules(row.getInt("format_version")).recordsDroppedWrites()
                                ? readDropped(jdbc)
                                : DroppedWrites.unrecorded(row.getLong("outcome_hash"))));
    }

    private static DroppedWrites readDropped(JdbcTemplate jdbc) {
        List<String> stored =
                jdbc.queryForList("SELECT value FROM _lightraft_registry WHERE name = ?", String.class, DROPPED_WRITES);
        return stored.isEmpty() ? DroppedWrites.NONE : DroppedWrites.parse(Objects.requireNonNull(stored.get(0)));
    }

    /** Stores {@link AppliedState#dropped}, which {@link #write(WriteConnection, AppliedState)} leaves out. */
    public static void write(WriteConnection writer, DroppedWrites dropped) throws SQLException {
        writer.execute("INSERT OR REPLACE INTO _lightraft_registry VALUES(?, ?)", DROPPED_WRITES, dropped.text());
    }

    public static ClusterLimits readLimits(JdbcTemplate jdbc) {
        Rules rules = new Rules(version(jdbc));
        ClusterLimits seeded =
                readSeededLimits(jdbc).withAutoAnalyze(!registry(jdbc).containsKey(Command.Register.AUTO_ANALYZE_OFF));
        if (!rules.hasChangeFeed()) {
            return seeded;
        }
        ClusterLimits limits = jdbc.queryForObject(
                "SELECT keep_millis, max_bytes FROM _lightraft_feed",
                (row, number) -> seeded.withChangeFeed(row.getLong(1), row.getLong(2)));
        return rules.hasReadLeases() ? limits.withReadLeases(readLeaseMode(jdbc)) : limits;
    }

    /** The setting is in the registry. An upgraded cluster has none there. */
    private static LeaseMode readLeaseMode(JdbcTemplate jdbc) {
        List<Long> stored = jdbc.queryForList(
                "SELECT CAST(value AS INTEGER) FROM _lightraft_registry WHERE name = ?", Long.class, LeaseMode.SETTING);
        return stored.isEmpty() ? LeaseMode.NONE : LeaseMode.of(Objects.requireNonNull(stored.get(0)));
    }

    private static ClusterLimits readSeededLimits(JdbcTemplate jdbc) {
        return jdbc.queryForObject(
                "SELECT * FROM _lightraft_state, (SELECT lifetime_millis FROM _lightraft_key_limits)",
                (row, number) -> new ClusterLimits(
                        row.getLong("opcode_budget"),
                        row.getInt("max_returned_bytes"),
                        row.getInt("max_statement_bytes"),
                        row.getInt("max_value_bytes"),
                        row.getLong("lifetime_millis"),
                        row.getBoolean("foreign_keys")));
    }

    /** Stores settings by their names in lightraft.toml. Ignores those that the database has no column for. */
    public static void change(WriteConnection writer, Map<String, Long> settings) throws SQLException {
        for (Map.Entry<String, Long> setting : settings.entrySet()) {
            SettingColumn column = COLUMNS.get(setting.getKey());
            if (column != null && hasTableOf(writer, column)) {
                writer.execute("UPDATE " + column.table + " SET " + column.name + " = ?", setting.getValue());
            }
        }
        Long leases = settings.get(LeaseMode.SETTING);
        if (leases != null && new Rules(version(writer.jdbc())).hasReadLeases()) {
            register(writer, LeaseMode.SETTING, leases.toString());
        }
        Long autoAnalyze = settings.get(ClusterLimits.AUTO_ANALYZE);
        if (autoAnalyze != null && new Rules(version(writer.jdbc())).changesAutoAnalyzeAsSetting()) {
            Command.Register stored = Command.Register.ofAutoAnalyze(autoAnalyze != 0);
            register(writer, stored.name(), stored.value());
        }
    }

    private static boolean hasTableOf(WriteConnection writer, SettingColumn column) {
        return !column.table.equals("_lightraft_feed") || new Rules(version(writer.jdbc())).hasChangeFeed();
    }

    public static void write(WriteConnection writer, AppliedState state) throws SQLException {
        writer.execute(
                UPDATE_STATE,
                state.index(),
                state.term(),
                ConfStateText.format(state.confState()),
                state.logClockMillis(),
                state.lastInsertRowid(),
                state.rowsAffected(),
                state.lastSqlIndex(),
                state.runningHash());
    }

    public static void write(WriteConnection writer, List<Member> members) throws SQLException {
        writer.execute("DELETE FROM _lightraft_members");
        for (Member member : members) {
            writer.execute(
                    "INSERT INTO _lightraft_members VALUES(?, ?, ?, ?, ?)",
                    member.nodeId().index(),
                    member.clientAddress(),
                    member.rpcAddress(),
                    member.httpAddress(),
                    member.staysLearner() ? 1 : 0);
        }
    }

    /** Returns the last applied entry, with the cluster's members at that entry. */
    public static AppliedPosition applied(JdbcTemplate jdbc) {
        AppliedState state = readState(jdbc);
        List<Member> members = jdbc.query(
                "SELECT node_id, client_address, rpc_address, http_address, stays_learner FROM _lightraft_members"
                        + " ORDER BY node_id",
                (row, number) -> new Member(
                        NodeId.of(row.getInt("node_id")),
                        row.getString("client_address"),
                        row.getString("rpc_address"),
                        row.getString("http_address"),
                        row.getBoolean("stays_learner")));
        return new AppliedPosition(state.index(), state.term(), state.confState(), members);
    }
}
