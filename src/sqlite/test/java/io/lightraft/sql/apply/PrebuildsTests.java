package io.lightraft.sql.apply;

import static io.lightraft.sql.apply.TypedRows.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.SqliteConnections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node may build the tree of an index beforehand. That must never show. */
class PrebuildsTests {

    private static final String NUMBERS =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 900) INSERT INTO t(_rowid_, a, b, c)"
                    + " SELECT i * 7 - 50, ";

    private static final String INDEX = "CREATE INDEX i ON t(a)";

    private static final List<String> TYPES =
            List.of("", "INT", "REAL", "TEXT", "NUMERIC", "BLOB", "TEXT COLLATE NOCASE", "COLLATE UNICODE_NOCASE");
    private static final List<String> VALUES = List.of(
            "i % 7",
            "i * 7919 % 1009 / 2.0",
            "9007199254740993 + i",
            "-0.0",
            "CAST(i AS TEXT)",
            "char(65 + i % 3 + 32 * (i % 2)) || substr('  ', 1, i % 3)",
            "CAST(x'7f00' || i AS TEXT)",
            "zeroblob(i % 5)",
            "iif(i % 100, 'ü', printf('%.5000c', 'x'))");
    private static final List<String> DEFAULTS = List.of("5", "'5'", "5.0", "-0.0", "TRUE", "x'00'", "NULL");

    @TempDir
    Path directory;

    private SqliteStateMachine node;

    /** Gets the same entries, but no statement is announced to it. */
    private SqliteStateMachine ordinary;

    private Log log;

    @AfterEach
    void close() {
        node.close();
        ordinary.close();
        assertThat(scratchFile()).doesNotExist();
    }

    static long[] seeds() {
        return Seeds.upTo(60);
    }

    @Tag("generated")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aStatementDoesTheSameAsWithoutATreeAndAsInPlainSqlite(long seed) throws Exception {
        Random random = new Random(seed);
        List<String> schema = randomTable(random);
        create(schema);
        for (String name : List.of("first", "second", "third")) {
            String sql = randomIndex(random, name);
            announce(sql);
            boolean hasUsedTree = commit(sql);

            String what = "seed " + seed + ": " + sql + " in " + schema;
            assertThat(hasUsedTree).as(what).isTrue();
            try (Connection plain = SqliteConnections.openScratchCopy(directory.resolve("plain"))) {
                SqliteConnections.execute(plain, sql);
                assertThat(content(node)).as(what).isEqualTo(content(plain));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE UNIQUE INDEX IF NOT EXISTS main.\"two words\" ON T('a' DESC, [id]); -- all differ",
                "CREATE UNIQUE INDEX nulls ON t(b)",
                INDEX
            })
    void writesToOtherTablesKeepTheTree(String sql) throws Exception {
        createNumbers();
        announce(sql);

        write("INSERT INTO other SELECT a FROM t");
        write("CREATE TABLE unrelated(a)");
        write("DELETE FROM other WHERE x > 3");

        assertThat(commit(sql)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE t SET a = -a WHERE id = 6",
                "DELETE FROM T",
                "REPLACE INTO t(id, a) VALUES(6, 0)",
                "INSERT INTO spreading VALUES(1)",
                "DELETE FROM parent",
                "ALTER TABLE t ADD COLUMN z",
                "DROP TABLE t; CREATE TABLE t(id INTEGER PRIMARY KEY, a, b, c, p REFERENCES parent ON DELETE CASCADE)"
            })
    void aWriteThatReachesTheTableDiscardsTheTree(String statements) throws Exception {
        createNumbers(
                "CREATE TABLE spreading(x)",
                "CREATE TRIGGER spread AFTER INSERT ON spreading BEGIN INSERT INTO t(a) VALUES(0); END");
        announce(INDEX);

        write(("PRAGMA foreign_keys = ON; " + statements).split("; "));

        assertThat(commit(INDEX)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE INDEX i ON t(a + 1)",
                "CREATE INDEX i ON t(a) WHERE b > 1",
                "CREATE INDEX i ON t(computed)",
                "CREATE INDEX i ON keyed(v)",
                "CREATE UNIQUE INDEX i ON t(c)",
                "CREATE INDEX i ON missing(a)",
                "CREATE INDEX IF NOT EXISTS taken ON t(a)",
                "nonsense"
            })
    void aStatementThatComputesValuesOrDoesNotSucceedRunsAsWritten(String sql) throws Exception {
        createNumbers(
                "ALTER TABLE t ADD COLUMN computed AS (a * 2)",
                "CREATE INDEX taken ON other(x)",
                "CREATE TABLE keyed(k PRIMARY KEY, v) WITHOUT ROWID",
                "INSERT INTO keyed SELECT id, a FROM t");
        announce(sql);

        assertThat(commit(sql)).isFalse();
    }

    @Test
    void anotherStatementDoesNotGetTheTree() throws Exception {
        createNumbers();
        announce(INDEX);

        assertThat(commit("CREATE INDEX i ON t(c)")).isFalse();
    }

    @Test
    void aDuplicateThatIsCommittedAfterTheLeadersRunIsAConflictOnAllNodes() throws Exception {
        createNumbers();
        String sql = "CREATE UNIQUE INDEX i ON t(a)";
        Command.Transaction trial = recorded(sql);
        write("UPDATE t SET a = 1 WHERE a = 2");
        announce(sql);

        assertThat(applyToBoth(new Command.Transaction(
                        trial.session(), null, node.lastSqlIndex(), trial.digest(), 1, trial.statements())))
                .containsExactly(Replay.CONFLICT);
    }

    @Test
    void aTransactionOnAnOlderStateIsAConflictOnAllNodes() throws Exception {
        createNumbers();
        announce(INDEX);
        Command.Transaction stale = recorded(INDEX);
        write("INSERT INTO other VALUES(1)");

        assertThat(applyToBoth(stale)).containsExactly(Replay.CONFLICT);
        write("UPDATE t SET a = a + 1");
    }

    @Test
    void aTreeThatCanNotBeReadIsLeftToTheStatement() throws Exception {
        createNumbers();
        announce(INDEX);
        Files.delete(scratchFile());

        assertThat(commit(INDEX)).isFalse();
    }

    @Test
    void aNodeWaitsForATreeThatItIsStillBuilding() throws Exception {
        createNumbers();
        Command.Transaction transaction = recorded(INDEX);
        long version = schemaVersion(node);

        Log.apply(node, log.entry(new Command.Prebuild(INDEX)), log.entry(transaction));

        assertThat(schemaVersion(node)).isGreaterThan(version + 1);
        assertThat(content(node)).contains("[String i, String " + INDEX + "]");
    }

    @Test
    void theChangeFeedGetsNoRowFromTheTreeAndThenContinues() throws Exception {
        createNumbers();
        write("PRAGMA watch = t");
        announce(INDEX);

        assertThat(commit(INDEX)).isTrue();
        write("UPDATE t SET a = 0 WHERE id = 6");

        assertThat(feed(node)).isNotEmpty().isEqualTo(feed(ordinary));
    }

    @Test
    void aRestartForgetsTheTreeAndDeletesItsFile() throws Exception {
        createNumbers();
        announce(INDEX);
        byte[] tree = Files.readAllBytes(scratchFile());
        node.close();
        Files.write(scratchFile(), tree);

        node = SqliteStateMachine.open(node.file(), Log.ROOMY);

        assertThat(scratchFile()).doesNotExist();
        assertThat(commit(INDEX)).isFalse();
    }

    @Test
    void aSnapshotDiscardsTheTree() throws Exception {
        createNumbers();
        announce(INDEX);
        Log.apply(ordinary, log.entry("UPDATE t SET a = -a"));
        Path copy = directory.resolve("copy");
        ordinary.copyTo(copy);

        node.replaceWith(copy);

        assertThat(commit(INDEX)).isFalse();
    }

    private void announce(String sql) throws Exception {
        Log.apply(ordinary, new Log(ordinary.appliedIndex()).entry(new Command.Prebuild("")));
        Log.apply(node, log.entry(new Command.Prebuild(sql)));
        node.whenPrebuilt().get(1, TimeUnit.MINUTES);
    }

    /** Returns whether the node has used a tree, which takes further changes of the schema. */
    private boolean commit(String sql) throws SQLException {
        long lead = schemaVersion(node) - schemaVersion(ordinary);
        assertThat(applyToBoth(recorded(sql))).doesNotContain(Replay.CONFLICT);
        return schemaVersion(node) - schemaVersion(ordinary) > lead;
    }

    private Command.Transaction recorded(String sql) throws SQLException {
        return (Command.Transaction) Log.recorded(ordinary, Log.command(false, sql), new Random(1));
    }

    private void write(String... statements) throws SQLException {
        assertThat(applyToBoth(Log.command(false, statements))).noneMatch(StatementResult.Failed.class::isInstance);
    }

    private List<StatementResult> applyToBoth(Command command) throws SQLException {
        CommittedEntry entry = log.entry(command);
        List<StatementResult> results = List.copyOf(Log.apply(ordinary, entry).get(0));
        assertThat(Log.apply(node, entry).get(0)).containsExactlyElementsOf(results);
        assertThat(node.runningHash()).isEqualTo(ordinary.runningHash());
        assertThat(content(node)).isEqualTo(content(ordinary));
        assertThat(schema(node)).isEqualTo(schema(ordinary));
        return results;
    }

    private static List<String> randomTable(Random random) {
        boolean isStrict = random.nextInt(6) == 0;
        List<String> types = isStrict ? List.of("ANY") : TYPES;
        String columns = "a %s, b %s, c %s".formatted(pick(random, types), pick(random, types), pick(random, types));
        String all = pick(
                random,
                List.of(
                        "e INTEGER PRIMARY KEY, %s",
                        "%s, e INTEGER PRIMARY KEY AUTOINCREMENT",
                        "%s, e TEXT UNIQUE, \"rowid\" INT DEFAULT 3",
                        "v ANY AS (a), %s, e ANY AS (a || 'x') STORED"));
        return List.of(
                "PRAGMA journal_mode = MEMORY",
                "PRAGMA page_size = " + pick(random, List.of("512", "4096")),
                "PRAGMA auto_vacuum = " + random.nextInt(3),
                "VACUUM",
                "CREATE TABLE t(" + all.formatted(columns) + (isStrict ? ") STRICT" : ")"),
                NUMBERS + randomValue(random) + ", " + randomValue(random) + ", " + randomValue(random) + " FROM n",
                "ALTER TABLE t ADD COLUMN d " + pick(random, types) + " DEFAULT " + pick(random, DEFAULTS),
                "UPDATE t SET d = a WHERE _rowid_ % 3 = 0",
                "CREATE INDEX earlier ON t(d, a)",
                pick(random, List.of("ANALYZE", "SELECT 1")));
    }

    private static String randomValue(Random random) {
        return "CASE i %% 5 WHEN 0 THEN NULL WHEN 1 THEN %s WHEN 2 THEN %s ELSE %s END"
                .formatted(pick(random, VALUES), pick(random, VALUES), pick(random, VALUES));
    }

    private static String randomIndex(Random random, String name) {
        List<String> terms = new ArrayList<>();
        for (int term = random.nextInt(3); term >= 0; term--) {
            terms.add(pick(random, List.of("a", "b", "c", "d", "e"))
                    + pick(random, List.of("", "", " COLLATE NOCASE", " COLLATE RTRIM", " COLLATE UNICODE_NOCASE"))
                    + pick(random, List.of("", " DESC")));
        }
        return "CREATE INDEX " + name + " ON t(" + String.join(", ", terms) + ")";
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void createNumbers(String... more) throws SQLException, IOException {
        List<String> schema = new ArrayList<>(List.of(
                "CREATE TABLE parent(id INTEGER PRIMARY KEY)",
                "INSERT INTO parent VALUES(1)",
                "CREATE TABLE other(x)",
                "CREATE TABLE t(id INTEGER PRIMARY KEY, a, b, c, p REFERENCES parent ON DELETE CASCADE)",
                NUMBERS + "i, iif(i % 2, i, NULL), i / 2 FROM n",
                "UPDATE t SET p = 1 WHERE a < 9"));
        schema.addAll(List.of(more));
        create(schema);
    }

    private void create(List<String> schema) throws SQLException, IOException {
        Path plain = directory.resolve("plain");
        SqliteStateMachine.open(plain, Log.ROOMY).close();
        try (Connection connection = SqliteConnections.openScratchCopy(plain)) {
            for (String sql : schema) {
                SqliteConnections.execute(connection, sql);
            }
        }
        node = SqliteStateMachine.open(Files.copy(plain, directory.resolve("a node#%20")), Log.ROOMY);
        ordinary = SqliteStateMachine.open(Files.copy(plain, directory.resolve("ordinary")), Log.ROOMY);
        log = new Log(0);
        applyToBoth(new Command.RaiseRules(Rules.NEWEST.version()));
    }

    private Path scratchFile() {
        return Path.of(node.file() + ".prebuilt");
    }

    private static long schemaVersion(SqliteStateMachine machine) throws SQLException {
        return machine.database().writer().number("PRAGMA main.schema_version");
    }

    private static List<String> schema(SqliteStateMachine machine) throws SQLException {
        return rows(machine.database().writer().connection(), "SELECT rowid, name, sql FROM sqlite_schema");
    }

    private static List<String> feed(SqliteStateMachine machine) throws SQLException {
        return rows(machine.database().writer().connection(), "SELECT * FROM _lightraft_changes");
    }

    private static List<String> content(SqliteStateMachine machine) throws SQLException {
        try (Connection connection = SqliteConnections.openReadOnly(machine.file())) {
            return content(connection);
        }
    }

    /** Also checks that the indexes have exactly the table's rows, and that no page is lost. */
    private static List<String> content(Connection connection) throws SQLException {
        assertThat(rows(connection, "PRAGMA integrity_check")).containsExactly("[String ok]");
        List<String> content = new ArrayList<>(
                rows(connection, "SELECT name, sql FROM sqlite_schema WHERE tbl_name = 't' ORDER BY rowid"));
        content.addAll(rows(connection, "SELECT _rowid_, * FROM t ORDER BY 1"));
        return content;
    }
}
