package io.lightraft.sql.apply;

import static io.lightraft.sql.command.IndexState.FINISHED;
import static io.lightraft.sql.command.IndexState.MISSING;
import static io.lightraft.sql.command.IndexState.UNFINISHED;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.BuildIndex.Step;
import io.lightraft.sql.command.IndexState;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.schema.UnfinishedIndex;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An index that is built in steps, with writes between them, ends up as the one that SQLite builds at once. */
class IndexBuildRunnerTests {

    private static final List<String> TABLES = List.of(
            "CREATE TABLE t(id INTEGER PRIMARY KEY, a TEXT COLLATE NOCASE, b REAL, c, g AS (length(a) || c))",
            "CREATE TABLE t(a VARCHAR COLLATE RTRIM, b NUMERIC, c BLOB, g INT AS (b * 2) STORED)",
            "CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, a ANY, b ANY, c ANY, g TEXT AS (quote(c))) STRICT");
    private static final List<String> TERMS =
            List.of("a", "b", "c", "g", "'a'", "lower(a)", "b + 1", "a = 'X1'", "b > '2'", "CAST(c AS REAL)", "a || c");
    private static final List<String> SORTINGS = List.of("", "", " DESC", " COLLATE NOCASE", " COLLATE BINARY DESC");
    private static final List<String> CONDITIONS =
            List.of("", "", " WHERE b > 2", " WHERE a = 'x1' OR t.c IS NULL", "\nWHERE(rowid % 2 -- odd\n)");
    private static final String SCHEMA =
            "SELECT name || ': ' || sql FROM sqlite_schema WHERE tbl_name = 't' OR name GLOB '*build*'";
    private static final String ROWS = "SELECT quote(rowid) || quote(a) || quote(b) || quote(c) FROM t ORDER BY rowid";

    @TempDir
    Path directory;

    private TwinNodes nodes;

    @BeforeEach
    void open() {
        nodes = new TwinNodes(directory);
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    private StatementResult send(Step step, String sql, int rows) throws Exception {
        return nodes.run(new Command.BuildIndex(step, sql, rows)).get(0);
    }

    private IndexState state(Step step, String sql, int rows) throws Exception {
        return IndexState.of(send(step, sql, rows));
    }

    /** Reads a node's file with plain SQLite. */
    private List<String> read(String query) throws SQLException {
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("steady"))) {
            return read(file, query);
        }
    }

    private static List<String> read(Connection connection, String query) throws SQLException {
        return Queries.list(connection, query, row -> row.getString(1));
    }

    static LongStream seeds() {
        return LongStream.of(Seeds.upTo(300));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void endsAsInPlainSqlite(long seed) throws Exception {
        Random random = new Random(seed * 7_919);
        String index = index(random);
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            write(plain, pick(random, TABLES));
            for (int i = 0; i < 4; i++) {
                write(plain, insert(random, 6));
            }
            if (random.nextInt(3) == 0) {
                assertThat(nodes.run("PRAGMA watch = t").get(0)).isNotInstanceOf(Failed.class);
            }
            StatementResult result = send(Step.BEGIN, index, 0);
            while (result.equals(UNFINISHED.asResult())) {
                assertThat(read("PRAGMA integrity_check")).as(index).containsExactly("ok");
                write(plain, change(random));
                result = send(Step.EXTEND, index, 1 + random.nextInt(10));
            }

            Optional<Failed> expected = run(plain, index);
            assertThat(result).as(index).isEqualTo(expected.isPresent() ? expected.get() : FINISHED.asResult());
            assertThat(state(Step.ABANDON, index, 0)).isEqualTo(expected.isPresent() ? MISSING : FINISHED);
            write(plain, change(random));
            assertThat(read("PRAGMA integrity_check")).as(index).containsExactly("ok");
            assertThat(read(SCHEMA)).isEqualTo(read(plain, SCHEMA));
            assertThat(read(ROWS)).as(index).isEqualTo(read(plain, ROWS));
        }
    }

    /** Writes to both databases, unless a unique index that is being built refuses it already. */
    private void write(Connection plain, String sql) throws Exception {
        if (nodes.run(sql).get(0) instanceof Failed failed) {
            assertThat(failed.message()).as(sql).startsWith("UNIQUE constraint failed");
        } else {
            assertThat(run(plain, sql)).as(sql).isEmpty();
        }
    }

    private static Optional<Failed> run(Connection plain, String sql) {
        try (java.sql.Statement statement = plain.createStatement()) {
            statement.execute(sql);
            return Optional.empty();
        } catch (SQLException e) {
            return Optional.of(SqlErrors.failed(e));
        }
    }

    private static String index(Random random) {
        List<String> terms = random.ints(1 + random.nextInt(3))
                .mapToObj(unused -> pick(random, TERMS) + pick(random, SORTINGS))
                .toList();
        return pick(random, List.of("CREATE INDEX i", "create unique index if not exists main.[i]")) + " ON T("
                + String.join(", ", terms) + ")" + pick(random, CONDITIONS);
    }

    private static String insert(Random random, int count) {
        List<String> rows = random.ints(count)
                .mapToObj(unused -> "(%s, %s, %s)".formatted(value(random), value(random), value(random)))
                .toList();
        return "INSERT INTO t(a, b, c) VALUES " + String.join(", ", rows);
    }

    private static String change(Random random) {
        int rowid = random.nextInt(30);
        return switch (random.nextInt(5)) {
            case 0 -> insert(random, 2);
            case 1 -> "DELETE FROM t WHERE rowid % 13 = " + rowid;
            case 2 -> "UPDATE t SET rowid = %d WHERE rowid = %d".formatted(random.nextInt(200) - 100, rowid);
            case 3 -> "INSERT INTO t(rowid, a) VALUES(%d, %s)".formatted(-rowid, value(random));
            default ->
                "UPDATE t SET %s = %s WHERE rowid = %d"
                        .formatted(pick(random, List.of("a", "b", "c")), value(random), rowid);
        };
    }

    private static String value(Random random) {
        List<String> forms = List.of("NULL", "%d", "%d.0", "%d.5", "'%d'", "'x%d'", "'X%d'", "'x%d '", "x'%02d'");
        return pick(random, forms).formatted(random.nextInt(random.nextBoolean() ? 4 : 100));
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void beginHalf(String table, String index) throws Exception {
        nodes.run(table, "INSERT INTO t(a) VALUES(1), (2), (3), (4)");
        assertThat(state(Step.BEGIN, index, 0)).isEqualTo(UNFINISHED);
        assertThat(state(Step.EXTEND, index, 2)).isEqualTo(UNFINISHED);
    }

    @Test
    void followsARenamedTableAndKey() throws Exception {
        String index = "CREATE INDEX i ON t(a) WHERE a > 0";
        beginHalf("CREATE TABLE t(id INTEGER PRIMARY KEY, a)", index);
        nodes.run(
                "ALTER TABLE t RENAME id TO \"the \"\"key\"\"\"",
                "ALTER TABLE t RENAME a TO b",
                "ALTER TABLE t RENAME TO u");

        assertThat(state(Step.EXTEND, index, 2)).isEqualTo(FINISHED);
        assertThat(read("SELECT sql FROM sqlite_schema WHERE name = 'i'"))
                .containsExactly("CREATE INDEX i ON \"u\"(b) WHERE b > 0");
        assertThat(read("PRAGMA integrity_check")).containsExactly("ok");
    }

    @Test
    void failsIfAColumnHidesTheRowidThatTheLimitNames() throws Exception {
        String index = "CREATE INDEX i ON t(a)";
        nodes.run(
                "CREATE TABLE t(a, rowid)",
                UnfinishedIndex.empty(index, "rowid").sql());

        assertThat(((Failed) send(Step.EXTEND, index, 2)).message()).contains("needs a rowid");
        assertThat(state(Step.ABANDON, index, 0)).isEqualTo(MISSING);
        assertThat(read("PRAGMA integrity_check")).containsExactly("ok");
    }

    @Test
    void theSameStatementJoinsABuildAndAnotherOneFindsTheNameTaken() throws Exception {
        beginHalf("CREATE TABLE t(a)", "CREATE INDEX i ON t(a)");

        assertThat(state(Step.BEGIN, "CREATE INDEX i ON t(a)", 0)).isEqualTo(UNFINISHED);
        assertThat(((Failed) send(Step.BEGIN, "CREATE INDEX i ON t(a + 1)", 0)).message())
                .isEqualTo("index i already exists");
    }

    @Test
    void theFinishedIndexLosesTheStatisticsOfItsFirstRows() throws Exception {
        beginHalf("CREATE TABLE t(a)", "CREATE INDEX i ON t(a)");
        nodes.run("ANALYZE t");
        send(Step.EXTEND, "CREATE INDEX i ON t(a)", 2);

        assertThat(read("SELECT stat FROM sqlite_stat1")).containsExactly("4");
    }

    @Test
    void theFeedSeesWhatAnUnfinishedUniqueIndexReplacesAndNothingOfTheBuild() throws Exception {
        nodes.run("CREATE TABLE t(a)", "INSERT INTO t VALUES(1), (2), (3), (4)");
        nodes.run("PRAGMA watch = t");
        int before = read("SELECT op FROM _lightraft_changes").size();
        send(Step.BEGIN, "CREATE UNIQUE INDEX i ON t(a)", 0);
        send(Step.EXTEND, "CREATE UNIQUE INDEX i ON t(a)", 2);
        assertThat(read("SELECT op FROM _lightraft_changes")).hasSize(before);

        nodes.run("UPDATE OR REPLACE t SET a = 1 WHERE a = 2");

        assertThat(read("SELECT a FROM t")).containsExactly("1", "3", "4");
        assertThat(read("SELECT op FROM _lightraft_changes")).hasSize(before + 2);
    }

    @Test
    void aConditionThatOnlyLooksUnfinishedIsLeftAlone() throws Exception {
        String index = "CREATE INDEX i ON t(a) WHERE /* unfinished: 0 rows, 0% */ +rowid < 0 AND (a = 1) OR (a = 2)";
        nodes.run("CREATE TABLE t(a)", "INSERT INTO t VALUES(1), (2)", index);

        assertThat(state(Step.EXTEND, index, 9)).isEqualTo(FINISHED);
        assertThat(read("SELECT sql FROM sqlite_schema WHERE name = 'i'")).containsExactly(index);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE INDEX",
                "CREATE INDEX i ON t(",
                "CREATE INDEX i ON missing(a)",
                "CREATE INDEX i ON t(missing)",
                "CREATE INDEX t ON t(a)",
                "CREATE INDEX IF NOT EXISTS v ON t(a)",
                "CREATE INDEX sqlite_i ON t(a)",
                "CREATE INDEX temp.i ON t(a)",
                "CREATE INDEX i ON t(a + random())",
                "CREATE INDEX i ON t(a) WHERE a > ?",
                "CREATE INDEX i ON t(a COLLATE missing)",
                "CREATE INDEX i ON v(a)",
                "CREATE INDEX i ON f(a)",
                "CREATE INDEX i ON f_content(c0)"
            })
    void refusesWhatCreateIndexRefuses(String index) throws Exception {
        nodes.run("CREATE TABLE t(a)", "CREATE VIEW v AS SELECT 1 a", "CREATE VIRTUAL TABLE f USING fts5(a)");

        assertThat(send(Step.BEGIN, index, 0))
                .isInstanceOf(Failed.class)
                .isEqualTo(nodes.run(index).get(0));
    }
}
