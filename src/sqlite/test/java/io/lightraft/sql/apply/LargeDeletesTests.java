package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Seeds;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteUpdateListener;

/** A large DELETE may remove its rows from each index in the order of the keys. That must never show. */
class LargeDeletesTests {

    /** With this many indexes, deleting a few thousand rows outgrows the cache. */
    private static final int INDEXES = 8;

    private static final int ROWS = 5_000;

    /** The rowids are far apart, so that the table looks large. */
    private static final String NUMBERS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT " + ROWS
            + ") INSERT INTO t(rowid, a, b, c) SELECT i * 1000, ";

    private static final String MOST = "DELETE FROM t WHERE a % 4 > 0";

    private static final List<String> TYPES =
            List.of("", "INT", "REAL", "TEXT", "NUMERIC", "BLOB", "TEXT COLLATE NOCASE", "COLLATE RTRIM");
    private static final List<String> VALUES = List.of(
            "i % 7",
            "i * 7919 % 1009 / 2.0",
            "9007199254740993 + i % 3",
            "CAST(i % 50 AS TEXT)",
            "char(65 + i % 3 + 32 * (i % 2)) || substr('  ', 1, i % 3)",
            "CAST(x'ff00' || (i % 9) AS TEXT)",
            "zeroblob(i % 5)",
            "iif(i % 100, 'ü', printf('%.5000c', 'x'))");
    private static final List<String> CONDITIONS = List.of(
            "1",
            "0",
            "rowid > ?1",
            "rowid < ?1",
            "rowid % 7000 > 0",
            "a IS NULL OR b > 3",
            "a > 2 OR b > 2 OR c IS NULL",
            "b IS NOT c",
            "a = 5 AND b <> a",
            "d = '5' AND (d = 5 OR a < d)",
            "\"c\" < x'00' -- a comment",
            "rowid IN (SELECT rowid FROM t WHERE rowid > ?1 ORDER BY rowid LIMIT 3000);",
            "rowid >= (SELECT min(rowid) FROM t) + ?1",
            "NOT EXISTS (SELECT 1 FROM other WHERE other.id = t.rowid)",
            "EXISTS (SELECT 1 FROM other WHERE other.id < t.rowid)",
            "abs(-9223372036854775807 - (rowid = 4000000)) > 0",
            "missing = 1",
            "1 GROUP BY a");

    /** What a transaction can see after a statement. */
    private record Outcome(StatementResult result, Counts counts, List<String> rows, Set<Long> reported) {}

    private interface Run {
        StatementResult of(RecordedStatement statement) throws TransactionLost, SQLException;
    }

    @TempDir
    Path directory;

    private final Set<Long> reported = new TreeSet<>();
    private SqliteStateMachine node;
    private WriteConnection writer;
    private CommandExecutor executor;
    private long temporaryVersion;

    @BeforeEach
    void open() {
        node = SqliteStateMachine.open(directory.resolve("node"), ClusterLimits.DEFAULT);
    }

    @AfterEach
    void close() throws SQLException {
        if (writer != null) {
            executor.close();
            writer.close();
        }
        node.close();
    }

    static long[] seeds() {
        return Seeds.upTo(40);
    }

    @Tag("generated")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void itDoesTheSameAsAnOrdinaryDeleteAndAsPlainSqlite(long seed) throws Exception {
        Random random = new Random(seed);
        List<String> schema = randomTable(random);
        create(schema);
        List<String> conditions = new ArrayList<>(CONDITIONS);
        Collections.shuffle(conditions, random);
        conditions.add(0, "rowid % 7000 > 0");
        int sorted = 0;
        for (String condition : conditions.subList(0, 6)) {
            String sql = pick(random, List.of("DELETE FROM t", "delete /* c */ from main.\"T\" AS t")) + " WHERE "
                    + condition.replace("?1", Integer.toString(1000 * random.nextInt(ROWS)));
            String what = "seed " + seed + ": " + sql + " in " + schema;
            Outcome expected = outcome(executor::repeat, sql);

            assertThat(expected.rows).as(what).isEqualTo(inPlainSqlite(sql));
            assertThat(outcome(executor::step, sql)).as(what).isEqualTo(expected);
            sorted += hasLentTrees() ? 1 : 0;
            if (expected.result instanceof StatementResult.Changed) {
                assertThat(outcome(executor::redo, sql)).as(what).isEqualTo(expected);
            }
        }
        assertThat(sorted).as("seed %d has used the shortcut", seed).isPositive();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                MOST,
                "DELETE FROM t WHERE a > 1000",
                "DELETE FROM t AS x WHERE x.c % 4 > 0;",
                "DELETE FROM t INDEXED BY i0 WHERE a > 1000",
                "DELETE FROM t WHERE a > 3000 OR b < 2000",
                "DELETE FROM t WHERE (a NOT IN (1, 2) AND NOT (b BETWEEN 1 AND 9))",
                "DELETE FROM t WHERE date(a, 'unixepoch') < date('now', '+1 day')"
            })
    void theUsualFormsOfAPurgeTakeTheShortcut(String sql) throws Exception {
        createNumbers("CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, a, b, c REFERENCES other)");
        Outcome expected = outcome(executor::repeat, sql);

        assertThat(outcome(executor::redo, sql)).isEqualTo(expected);
        assertThat(hasLentTrees()).isTrue();
    }

    @Test
    void itsParametersAreBound() throws Exception {
        createNumbers("CREATE TABLE t(a, b, c)");
        begin();

        Statement delete = new Statement("DELETE FROM t WHERE a > ? AND b > ?", List.of(1000L, -1L), Map.of());

        assertThat(executor.step(recorded(delete))).isEqualTo(new StatementResult.Changed(ROWS - 1000, 7));
        assertThat(hasLentTrees()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TRIGGER keep BEFORE DELETE ON t WHEN old.a % 2 BEGIN SELECT RAISE(IGNORE); END",
                "CREATE TABLE child(id REFERENCES t)",
                "CREATE INDEX computed ON t(a + b)",
                "CREATE INDEX computed ON t(a) WHERE json_valid(b)",
                "ALTER TABLE t ADD COLUMN d AS (json(a))",
                "ALTER TABLE t ADD COLUMN d REFERENCES other DEFERRABLE INITIALLY DEFERRED",
                "CREATE VIRTUAL TABLE words USING fts5(word)"
            })
    void aDeleteThatMayDoMoreThanRemoveItsRowsRunsAsWritten(String addition) throws Exception {
        createNumbers("CREATE TABLE t(id INTEGER PRIMARY KEY, a, b, c)", addition);
        Outcome expected = outcome(executor::repeat, MOST);

        assertThat(outcome(executor::step, MOST)).isEqualTo(expected);
        assertThat(hasLentTrees()).isFalse();
    }

    @Test
    void afterASmallDeleteFromItsTableNoOtherOfThatTransactionIsChecked() throws Exception {
        createNumbers("CREATE TABLE t(a, b, c)");
        begin();
        executor.step(recorded("DELETE FROM t WHERE a = 4"));

        executor.step(recorded(MOST));

        assertThat(hasLentTrees()).isFalse();
        outcome(executor::step, MOST);
        assertThat(hasLentTrees()).isTrue();
    }

    @Test
    void theChangeFeedGetsItsRows() throws Exception {
        createNumbers("CREATE TABLE t(id INTEGER PRIMARY KEY, a, b, c)");
        Log.run(node, "PRAGMA watch = t");
        long before = count("_lightraft_changes");

        commit(MOST);

        assertThat(count("_lightraft_changes") - before).isEqualTo(ROWS * 3 / 4);
    }

    @Test
    void deletingOrphansEndsTheirDeferredViolation() throws Exception {
        createNumbers("CREATE TABLE t(a, b, c REFERENCES other)");
        writer.execute("PRAGMA foreign_keys = ON");
        begin();
        executor.step(recorded("PRAGMA defer_foreign_keys = 1"));
        executor.step(recorded("INSERT INTO t VALUES(1, 1, -1)"));

        executor.step(recorded(MOST));
        writer.commit();

        assertThat(count("t")).isEqualTo(ROWS / 4);
    }

    @Test
    void randomValuesMeetTheSameRows() throws Exception {
        createNumbers("CREATE TABLE t(a, b, c)");
        String sql = "DELETE FROM t WHERE (a > 10 OR b > 10) AND random() % 9";
        Outcome expected = outcome(executor::repeat, sql);

        assertThat(outcome(executor::redo, sql)).isEqualTo(expected);
        assertThat(hasLentTrees()).isFalse();
    }

    /** For a query, SQLite would turn EXISTS into a join, or put the constant in place of the column. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "json(c) AND EXISTS (SELECT 1 FROM other WHERE id = -1)",
                "json(d) AND d = '1'",
                "\"json\" /**/ (d) AND d = '1'",
                "d ->> '$' AND d = '1'"
            })
    void aConditionFailsWhereItWouldFailInAnOrdinaryDelete(String condition) throws Exception {
        createNumbers("CREATE TABLE t(a, b, c, d TEXT DEFAULT '1')", "UPDATE t SET c = '}', d = '}' WHERE a = " + ROWS);
        String sql = "DELETE FROM t WHERE " + condition;

        assertThat(outcome(executor::step, sql).result)
                .isInstanceOf(StatementResult.Failed.class)
                .isEqualTo(outcome(executor::repeat, sql).result);
    }

    @Test
    void aSavepointUndoesItAndTheTransactionGoesOn() throws Exception {
        createNumbers("CREATE TABLE t(a, b, c)");
        begin();
        for (String sql : List.of("SAVEPOINT s", MOST, "ROLLBACK TO s", MOST.replace("4", "5"))) {
            executor.step(recorded(sql));
        }

        executor.step(recorded("INSERT INTO t VALUES(changes(), last_insert_rowid(), 0)"));

        assertThat(writer.cache().row("SELECT a, b FROM t WHERE c = 0")).containsExactly(ROWS * 4L / 5, 7L);
        assertThat(rows(writer.connection())).hasSize(ROWS / 5 + 1);
    }

    @Test
    void anInterruptAtAnyPointLeavesNothingBehind() throws Exception {
        createNumbers("CREATE TABLE t(a, b, c)");
        List<String> before = rows(writer.connection());
        AtomicInteger strides = new AtomicInteger();
        executor.stopWhen(() -> strides.incrementAndGet() < 0);
        outcome(executor::step, MOST);
        int all = strides.get();

        for (int last = 1; last < all; last += all / 10) {
            strides.set(-last);
            executor.stopWhen(() -> strides.incrementAndGet() == 0);
            begin();
            assertThatThrownBy(() -> executor.step(recorded(MOST)))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            e -> assertThat(SqlErrors.code(e)).isEqualTo(SqlErrors.INTERRUPT));
            writer.rollback();

            assertThat(rows(writer.connection())).isEqualTo(before);
            reconnect();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " WHERE a > 0"})
    void anIndexThatLacksARowIsLeftToAnOrdinaryDelete(String condition) throws Exception {
        createNumbers(
                "CREATE TABLE t(a, b, c)",
                "CREATE INDEX damaged ON t(a) WHERE a > 1",
                "PRAGMA writable_schema = ON",
                "UPDATE sqlite_schema SET sql = 'CREATE INDEX damaged ON t(a)" + condition
                        + "' WHERE name = 'damaged'");
        List<Object> expected = outcomeInDamagedTable(executor::repeat);

        assertThat(outcomeInDamagedTable(executor::step)).isEqualTo(expected);
        begin();
        assertThatThrownBy(() -> executor.redo(recorded(MOST))).isInstanceOf(Inconclusive.class);
        assertThat(outcomeInDamagedTable(executor::repeat)).isEqualTo(expected);
    }

    /** Returns the failure of a DELETE, and what its transaction can still see. */
    private List<Object> outcomeInDamagedTable(Run run) throws TransactionLost, SQLException {
        begin();
        executor.step(recorded("INSERT INTO other VALUES(5)"));
        StatementResult result = run.of(recorded(MOST));
        assertThat(result).isInstanceOf(StatementResult.Failed.class);
        return List.of(
                result,
                executor.counts(),
                count("other"),
                count("t NOT INDEXED WHERE c"),
                count("t INDEXED BY i0 WHERE a > 0"));
    }

    @Test
    void aNodeAppliesItAndGoesOnWriting() throws Exception {
        createNumbers("CREATE TABLE t(a, b, c)");
        Log.run(node, "INSERT INTO t VALUES(0, 0, 0)");

        commit(MOST);
        Log.run(node, "INSERT INTO t VALUES(0, 0, 0)");

        assertThat(rows(writer.connection())).hasSize(ROWS / 4 + 2);
    }

    private void commit(String sql) throws SQLException {
        Log log = new Log(node.applied().index());
        assertThat(Log.apply(node, log.entry(Log.recorded(node, Log.command(false, sql), new Random(1))))
                        .get(0))
                .doesNotContain(Replay.CONFLICT);
    }

    private static List<String> randomTable(Random random) {
        String columns = "a %s, b %s, c %s".formatted(pick(random, TYPES), pick(random, TYPES), pick(random, TYPES));
        String more = pick(
                random,
                List.of(
                        ", e INTEGER PRIMARY KEY",
                        ", e INTEGER PRIMARY KEY, UNIQUE(b COLLATE NOCASE DESC, e)",
                        ", e TEXT PRIMARY KEY, oid",
                        ", e AS (a || b) STORED"));
        List<String> schema = new ArrayList<>(List.of(
                "CREATE TABLE t(" + columns + more + ")",
                NUMBERS + randomValue(random) + ", " + randomValue(random) + ", " + randomValue(random) + " FROM n",
                "ALTER TABLE t ADD COLUMN d " + pick(random, TYPES) + " DEFAULT " + pick(random, List.of("5", "'5'")),
                "UPDATE t SET d = a WHERE rowid % 3000 = 0"));
        for (int i = 0; i < INDEXES; i++) {
            List<String> terms = new ArrayList<>();
            for (int term = random.nextInt(3); term >= 0; term--) {
                terms.add(pick(random, List.of("a", "b", "c", "d", "e"))
                        + pick(random, List.of("", "", " COLLATE NOCASE", " COLLATE BINARY", " COLLATE RTRIM"))
                        + pick(random, List.of("", " DESC")));
            }
            String condition = pick(random, List.of("", "", "", " WHERE a IS NOT NULL", " WHERE b > 3"));
            schema.add("CREATE INDEX i" + i + " ON t(" + String.join(", ", terms) + ")" + condition);
        }
        schema.add(pick(random, List.of("ANALYZE", "SELECT 1")));
        return schema;
    }

    private static String randomValue(Random random) {
        return "CASE i %% 5 WHEN 0 THEN NULL WHEN 1 THEN %s WHEN 2 THEN %s ELSE %s END"
                .formatted(pick(random, VALUES), pick(random, VALUES), pick(random, VALUES));
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void createNumbers(String table, String... more) throws SQLException {
        List<String> schema = new ArrayList<>(List.of(table, NUMBERS + "i, i * 7919 % 5003, i FROM n"));
        for (int i = 0; i < INDEXES; i++) {
            schema.add("CREATE INDEX i" + i + " ON t(" + (i % 2 == 0 ? "a" : "b, c") + ")");
        }
        schema.addAll(List.of(more));
        create(schema);
    }

    private void create(List<String> schema) throws SQLException {
        node.close();
        try (Connection plain = plainSqlite()) {
            SqliteConnections.execute(plain, "CREATE TABLE other(id INTEGER PRIMARY KEY)");
            SqliteConnections.execute(plain, "INSERT INTO other VALUES(1000), (9000)");
            for (String sql : schema) {
                SqliteConnections.execute(plain, sql);
            }
        }
        open();
        reconnect();
    }

    private Connection plainSqlite() throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + node.file() + "?synchronous=OFF");
    }

    private void reconnect() throws SQLException {
        if (writer != null) {
            executor.close();
            writer.close();
        }
        writer = new WriteConnection(node.file(), node.limits());
        executor = new CommandExecutor(writer);
        writer.requireRowsOf(table -> true);
        writer.addUpdateListener((type, database, table, rowid) -> {
            if (type == SQLiteUpdateListener.Type.DELETE && database.equals("main")) {
                assertThat(table).isEqualTo("t");
                reported.add(rowid);
            }
        });
    }

    private void begin() throws SQLException {
        writer.rollback();
        writer.cache().clear(); // it remembers which statements have changed few rows
        reported.clear();
        writer.begin();
        executor.start(new SessionValues(7L, 3, null), 0);
        temporaryVersion = writer.number("PRAGMA temp.schema_version");
    }

    /** Whether the open transaction has taken the shortcut, which creates temporary views. */
    private boolean hasLentTrees() throws SQLException {
        return writer.number("PRAGMA temp.schema_version") != temporaryVersion;
    }

    /** Leaves the transaction open. */
    private Outcome outcome(Run run, String sql) throws TransactionLost, SQLException {
        begin();
        StatementResult result = run.of(recorded(sql));
        assertThat(count("_lightraft_deleted")).isZero();
        Set<Long> deleted = result instanceof StatementResult.Failed ? Set.of() : Set.copyOf(reported);
        return new Outcome(result, executor.counts(), rows(writer.connection()), deleted);
    }

    private List<String> inPlainSqlite(String sql) throws SQLException {
        writer.rollback();
        try (Connection plain = plainSqlite()) {
            plain.setAutoCommit(false);
            try {
                SqliteConnections.execute(plain, sql);
            } catch (SQLException e) {
                assertThat(SqlErrors.code(e)).isEqualTo(SqlErrors.ERROR);
            }
            return rows(plain);
        }
    }

    /** Also checks that the indexes have exactly these rows, and that nothing is left of the scratch tables. */
    private static List<String> rows(Connection connection) throws SQLException {
        assertThat(Queries.list(connection, "PRAGMA main.integrity_check", row -> row.getString(1)))
                .containsExactly("ok");
        assertThat(Queries.list(connection, "SELECT name FROM pragma_table_list", row -> row.getString(1)))
                .doesNotContain("_lightraft_delete_tree", "_lightraft_delete_keys");
        return Queries.list(connection, "SELECT rowid FROM t ORDER BY 1", row -> row.getString(1));
    }

    private long count(String table) throws SQLException {
        return writer.number("SELECT count(*) FROM " + table);
    }

    private static RecordedStatement recorded(String sql) {
        return recorded(Statement.of(sql));
    }

    private static RecordedStatement recorded(Statement statement) {
        return new RecordedStatement(statement, new RecordedStatement.Moment(0, 1));
    }
}
