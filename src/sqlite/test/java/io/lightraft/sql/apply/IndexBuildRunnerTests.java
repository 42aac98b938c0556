package io.lightraft.sql.apply;

import static io.lightraft.sql.command.IndexState.FINISHED;
import static io.lightraft.sql.command.IndexState.FINISHED_WITH_HELPERS;
import static io.lightraft.sql.command.IndexState.MISSING;
import static io.lightraft.sql.command.IndexState.UNFINISHED;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.BuildIndex.Size;
import io.lightraft.sql.command.Command.BuildIndex.Step;
import io.lightraft.sql.command.IndexState;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.function.AddedFunctions;
import io.lightraft.sql.schema.HelperIndex;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.Token;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConnection;

/** An index that is built in steps, with writes between them, ends up as the one that SQLite builds at once. */
class IndexBuildRunnerTests {

    private static final List<String> TABLES = List.of(
            "CREATE TABLE t(id INTEGER PRIMARY KEY, a TEXT COLLATE NOCASE, b REAL, c, g AS (length(a) || c))",
            "CREATE TABLE t(a VARCHAR COLLATE RTRIM, b NUMERIC, c BLOB, g INT AS (b * 2) STORED)",
            "CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, a ANY, b ANY, c ANY, g TEXT AS (quote(c))) STRICT");
    private static final List<String> TERMS =
            List.of("a", "b", "c", "g", "'a'", "lower(a)", "b + 1", "a = 'X1'", "b > '2'", "CAST(c AS REAL)", "a || c");
    private static final List<String> SORTINGS =
            List.of("", "", " DESC", " COLLATE NOCASE", " COLLATE BINARY DESC", " COLLATE UNICODE_NOCASE");
    private static final List<String> CONDITIONS =
            List.of("", "", " WHERE b > 2", " WHERE a = 'x1' OR t.c IS NULL", "\nWHERE(rowid % 2 -- odd\n)");
    private static final List<String> ORDINARY_VALUES =
            List.of("NULL", "%d", "%d.0", "%d.5", "'%d'", "'x%d'", "'X%d'", "'x%d '", "x'%02d'");
    private static final List<String> AWKWARD_VALUES = List.of(
            "0.1 * %d",
            "-%d / 3.0",
            "%d * 1e306",
            "%d * 5e-324",
            "-0.0",
            "9e999",
            "-9e999",
            "9223372036854775807 - %d",
            "-9223372036854775808",
            "9007199254740992.0 + %d",
            "9007199254740992 + %d",
            "''",
            "x''",
            "'É%d'",
            "'é%d'",
            "CAST(x'ff%02d' AS TEXT)",
            "CAST(x'7800%02d' AS TEXT)",
            "printf('%%.499c', 'x') || %d",
            "printf('x%%.3000c', 'é') || %d",
            "CAST(zeroblob(600) || %d AS BLOB)");
    private static final String HELPERS = "_lightraft_index*";
    private static final String SCHEMA =
            "SELECT name || ': ' || sql FROM sqlite_schema WHERE tbl_name = 't' OR name GLOB '*build*' OR name GLOB '_lightraft_index*'";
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

    private StatementResult send(Step step, String sql, Size size) throws Exception {
        return nodes.run(new Command.BuildIndex(step, sql, size)).get(0);
    }

    private StatementResult send(Step step, String sql, int rows) throws Exception {
        return send(step, sql, new Size(rows, 3, 100));
    }

    private IndexState state(Step step, String sql, int rows) throws Exception {
        return IndexState.of(send(step, sql, rows));
    }

    /** Sends steps until no work is left, and returns the last state. */
    private IndexState runToEnd(String index, int rows) throws Exception {
        IndexState state;
        do {
            state = state(Step.EXTEND, index, rows);
            assertIndexesAreRight();
        } while (state == UNFINISHED || state.needsCleanup());
        return state;
    }

    private static Connection openPlain(String file) throws SQLException {
        SQLiteConnection connection =
                DriverManager.getConnection("jdbc:sqlite:" + file).unwrap(SQLiteConnection.class);
        AddedFunctions.define(connection);
        return connection;
    }

    /** Reads a node's file with plain SQLite. */
    private List<String> read(String query) throws SQLException {
        try (Connection file = openPlain(directory.resolve("steady").toString())) {
            return read(file, query);
        }
    }

    /** Also counts the keys, as the integrity check may overlook one too many in a partial index. */
    private void assertIndexesAreRight() throws SQLException {
        try (Connection file = openPlain(directory.resolve("steady").toString())) {
            assertThat(read(file, "PRAGMA integrity_check")).containsExactly("ok");
            for (SchemaObject index : SchemaReader.of(file).indexesAndTriggers()) {
                String condition = index.isInternal()
                        ? null
                        : SchemaText.index(index.sql()).condition();
                if (condition != null) {
                    assertThat(read(file, "SELECT sum(ncell) FROM dbstat WHERE name = " + Token.literal(index.name())))
                            .as(index.sql())
                            .isEqualTo(read(
                                    file, "SELECT count(*) FROM " + index.table() + " NOT INDEXED WHERE " + condition));
                }
            }
        }
    }

    private static List<String> read(Connection connection, String query) throws SQLException {
        return Queries.list(connection, query, row -> row.getString(1));
    }

    static LongStream seeds() {
        return LongStream.of(Seeds.upTo(200));
    }

    @Tag("thorough")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void endsAsInPlainSqlite(long seed) throws Exception {
        Random random = new Random(seed * 7_919);
        String index = index(random);
        try (Connection plain = openPlain(":memory:")) {
            write(plain, pick(random, TABLES));
            for (int i = 0; i < 4; i++) {
                write(plain, insert(random, 6));
            }
            if (random.nextInt(3) == 0) {
                assertThat(nodes.run("PRAGMA watch = t").get(0)).isNotInstanceOf(Failed.class);
            }
            StatementResult result = send(Step.BEGIN, index, 1);
            while (result.equals(UNFINISHED.asResult())) {
                assertIndexesAreRight();
                write(plain, change(random));
                result = send(Step.EXTEND, index, size(random));
            }

            Optional<Failed> expected = run(plain, index);
            assertThat(result)
                    .as(index)
                    .isEqualTo(expected.isPresent() ? expected.get() : FINISHED_WITH_HELPERS.asResult());
            IndexState state = IndexState.of(send(Step.ABANDON, index, size(random)));
            while (state.needsCleanup()) {
                assertIndexesAreRight();
                write(plain, change(random));
                state = IndexState.of(send(Step.EXTEND, index, size(random)));
            }
            assertThat(state).isEqualTo(expected.isPresent() ? MISSING : FINISHED);
            assertIndexesAreRight();
            assertThat(read(SCHEMA)).isEqualTo(read(plain, SCHEMA));
            assertThat(read(ROWS)).as(index).isEqualTo(read(plain, ROWS));
        }
    }

    private static Size size(Random random) {
        return new Size(1 + random.nextInt(12), 2 + random.nextInt(3), random.nextInt(30));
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
        return switch (random.nextInt(6)) {
            case 0 -> insert(random, 2);
            case 1 -> "DELETE FROM t WHERE rowid % 13 = " + rowid;
            case 2 -> "UPDATE t SET rowid = %d WHERE rowid = %d".formatted(random.nextInt(200) - 100, rowid);
            case 4 -> "UPDATE t SET rowid = %d WHERE rowid = %d".formatted(random.nextLong() / 2, rowid);
            case 3 -> "INSERT INTO t(rowid, a) VALUES(%d, %s)".formatted(-rowid, value(random));
            default ->
                "UPDATE t SET %s = %s WHERE rowid = %d"
                        .formatted(pick(random, List.of("a", "b", "c")), value(random), rowid);
        };
    }

    private static String value(Random random) {
        List<String> forms = random.nextBoolean() ? ORDINARY_VALUES : AWKWARD_VALUES;
        return pick(random, forms).formatted(random.nextInt(random.nextBoolean() ? 4 : 100));
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Builds an index on four rows until it has the first two. */
    private void beginHalf(String table, String index) throws Exception {
        nodes.run(table, "INSERT INTO t(a) VALUES(1), (2), (3), (4)");
        fillWithTwoRows(index);
    }

    private void fillWithTwoRows(String index) throws Exception {
        assertThat(state(Step.BEGIN, index, 1)).isEqualTo(UNFINISHED);
        for (int step = 0; step < 3; step++) { // two runs, and a part of their merge
            assertThat(state(Step.EXTEND, index, 2)).isEqualTo(UNFINISHED);
        }
        assertThat(keysOf("i")).isEqualTo(2);
    }

    private String definitionOfIndex() throws SQLException {
        return read("SELECT sql FROM sqlite_schema WHERE name = 'i'").get(0);
    }

    private int keysOf(String pattern) throws SQLException {
        String count = "SELECT coalesce(sum(ncell), 0) FROM dbstat WHERE name GLOB " + Token.literal(pattern);
        return Integer.parseInt(read(count).get(0));
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"a", "a COLLATE NOCASE DESC"})
    void stopsExactlyAtEveryKindOfValue(String term) throws Exception {
        String index = "CREATE INDEX i ON t(" + term + ")";
        List<String> rows = Stream.concat(ORDINARY_VALUES.stream(), AWKWARD_VALUES.stream())
                .map(form -> "(" + form.formatted(7) + ")")
                .toList();
        nodes.run("CREATE TABLE t(a)", "INSERT INTO t VALUES " + String.join(", ", rows));
        send(Step.BEGIN, index, 1);
        send(Step.EXTEND, index, rows.size());

        assertThat(runToEnd(index, 1)).isEqualTo(FINISHED);
    }

    @Test
    void coversTheLowestAndTheHighestRowid() throws Exception {
        String index = "CREATE INDEX i ON t(a)";
        nodes.run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, a)",
                "INSERT INTO t VALUES(%d, 2), (%d, 1)".formatted(Long.MIN_VALUE, Long.MAX_VALUE));
        send(Step.BEGIN, index, 1);

        assertThat(runToEnd(index, 1)).isEqualTo(FINISHED);
        assertThat(keysOf("i")).isEqualTo(2);
    }

    @Test
    void computesNoTermForARowThatTheIndexLeavesOut() throws Exception {
        String index = "CREATE INDEX i ON t(a ->> '$') WHERE json_valid(a)";
        beginHalf("CREATE TABLE t(a)", index);

        assertThat(nodes.run("INSERT INTO t VALUES('{')").get(0)).isNotInstanceOf(Failed.class);
        assertThat(runToEnd(index, 2)).isEqualTo(FINISHED);
    }

    @Tag("thorough")
    @Test
    void changesEachPageOfTheIndexAboutOnceIfTheKeysAreInRandomOrder() throws Exception {
        String index = "CREATE INDEX i ON t(a)";
        nodes.run(
                "CREATE TABLE t(a)",
                "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 8000) INSERT INTO t SELECT hex(randomblob(50)) FROM n");
        send(Step.BEGIN, index, 1);
        List<String> before = List.of();
        int written = 0;
        while (IndexState.of(send(Step.EXTEND, index, new Size(1000, 8, 8000))) != FINISHED) {
            List<String> after = read("SELECT pageno || ' ' || ncell FROM dbstat WHERE name = 'i'");
            written +=
                    after.size() - (int) after.stream().filter(before::contains).count();
            before = after;
        }

        assertThat(written).isLessThan(before.size() * 3 / 2);
    }

    @Test
    void anAbandonedIndexGoesInStepsOfTheGivenSize() throws Exception {
        String index = "CREATE UNIQUE INDEX i ON t(a DESC)";
        beginHalf("CREATE TABLE t(a)", index);
        Size oneKey = new Size(1, 2, 1);
        int keys = keysOf("i") + keysOf(HELPERS);

        IndexState state = IndexState.of(send(Step.ABANDON, index, oneKey));
        assertThat(read("SELECT name FROM sqlite_schema")).doesNotContain("i");
        while (state.needsCleanup()) {
            assertIndexesAreRight();
            assertThat(keysOf(HELPERS)).isEqualTo(--keys);
            state = IndexState.of(send(Step.EXTEND, index, oneKey));
        }

        assertThat(state).isEqualTo(MISSING);
        assertThat(keys).isEqualTo(1);
    }

    @Test
    void aStepDropsSeveralHelpersOnlyIfTheyAreSmall() throws Exception {
        String index = "CREATE INDEX i ON t(a)";
        nodes.run(
                "CREATE TABLE t(a)",
                "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 40) INSERT INTO t SELECT i FROM n");
        send(Step.BEGIN, index, 1);
        IndexState state;
        do {
            state = IndexState.of(send(Step.EXTEND, index, new Size(10, 8, 0)));
        } while (state == UNFINISHED);

        send(Step.CLEAN_UP, index, new Size(1, 8, 40));
        assertThat(keysOf(HELPERS)).isEqualTo(30);
        send(Step.CLEAN_UP, index, new Size(1, 8, 80));
        assertThat(keysOf(HELPERS)).isEqualTo(10);
    }

    @Test
    void anAbandonedIndexRefusesNoDuplicate() throws Exception {
        String index = "CREATE UNIQUE INDEX i ON t(a)";
        beginHalf("CREATE TABLE t(a)", index);
        assertThat(nodes.run("INSERT INTO t VALUES(1)").get(0)).isInstanceOf(Failed.class);

        send(Step.ABANDON, index, new Size(1, 2, 0));

        assertThat(nodes.run("INSERT INTO t VALUES(1)").get(0)).isNotInstanceOf(Failed.class);
        assertIndexesAreRight();
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"t(a)", "t(-a)", "t(a COLLATE NOCASE)", "t(a) WHERE a > 1", "u(a)"})
    void theHelpersOfADroppedIndexDontHarmTheNextOfItsName(String definition) throws Exception {
        beginHalf("CREATE TABLE t(a)", "CREATE INDEX i ON t(a)");
        nodes.run("DROP INDEX i", "CREATE TABLE u AS SELECT 9 a");
        String index = "CREATE INDEX i ON " + definition;
        send(Step.BEGIN, index, 1);

        assertThat(runToEnd(index, 3)).isEqualTo(FINISHED);
        assertThat(read("SELECT sql FROM sqlite_schema WHERE type = 'index' AND tbl_name IN ('t', 'u')"))
                .containsExactly(index);
    }

    @Test
    void goesOnIfItsRunsAreLost() throws Exception {
        String index = "CREATE INDEX i ON t(a)";
        beginHalf("CREATE TABLE t(a)", index);
        nodes.edit("DROP INDEX " + HelperIndex.name("i", 1));

        assertThat(runToEnd(index, 3)).isEqualTo(FINISHED);
    }

    @Test
    void aDroppedTableTakesTheBuildWithIt() throws Exception {
        beginHalf("CREATE TABLE t(a)", "CREATE INDEX i ON t(a)");
        nodes.run("DROP TABLE t");

        assertThat(state(Step.EXTEND, "CREATE INDEX i ON t(a)", 2)).isEqualTo(MISSING);
    }

    @Test
    void onlyAQueryThatRepeatsTheConditionUsesAnIndexOfTheBuild() throws Exception {
        beginHalf("CREATE TABLE t(a NOT NULL)", "CREATE UNIQUE INDEX i ON t(a)");
        String condition = SchemaText.index(definitionOfIndex()).condition();

        assertThat(plan("SELECT a FROM t WHERE a = 1 AND rowid < 2 ORDER BY a")).doesNotContain("INDEX");
        assertThat(plan("SELECT count(*) FROM t")).doesNotContain("INDEX");
        assertThat(plan("SELECT rowid FROM t WHERE a = 1 AND (" + condition + ")"))
                .as("how row locks and the change feed look for a duplicate")
                .contains("INDEX i (a=?)");
    }

    private String plan(String query) throws SQLException {
        try (Connection file = openPlain(directory.resolve("steady").toString())) {
            return Queries.list(file, "EXPLAIN QUERY PLAN " + query, row -> row.getString("detail"))
                    .toString();
        }
    }

    @Test
    void followsARenamedTableAndKey() throws Exception {
        String index = "CREATE INDEX i ON t(a, -a) WHERE t.a > 0";
        beginHalf("CREATE TABLE t(id INTEGER PRIMARY KEY, a)", index);
        nodes.run(
                "ALTER TABLE t RENAME id TO \"the \"\"key\"\"\"",
                "ALTER TABLE t RENAME a TO b",
                "ALTER TABLE t RENAME TO u");

        assertThat(state(Step.EXTEND, index, 3)).as("with the same runs").isEqualTo(FINISHED_WITH_HELPERS);
        assertThat(read("SELECT sql FROM sqlite_schema WHERE name = 'i'"))
                .containsExactly("CREATE INDEX i ON \"u\"(b, -b) WHERE \"u\".b > 0");
        assertIndexesAreRight();
    }

    @Test
    void failsIfAColumnHidesTheRowidThatTheLimitNames() throws Exception {
        String index = "CREATE INDEX i ON t(a)";
        beginHalf("CREATE TABLE t(a)", index);
        nodes.run("DROP TABLE t", "CREATE TABLE t(a, rowid)", definitionOfIndex());

        assertThat(((Failed) send(Step.EXTEND, index, 2)).message()).contains("its table has changed");
        assertThat(send(Step.ABANDON, index, new Size(1, 2, 0))).isEqualTo(MISSING.asResult());
        assertIndexesAreRight();
    }

    @Test
    void failsIfSomebodyHasRewrittenTheSortKey() throws Exception {
        String index = "CREATE INDEX i ON t(a)";
        beginHalf("CREATE TABLE t(a)", index);
        String unfinished = definitionOfIndex();
        nodes.run("DROP INDEX i", unfinished.replace("ifnull(", "-ifnull("));

        assertThat(((Failed) send(Step.EXTEND, index, 2)).message()).contains("its definition");
        assertThat(state(Step.ABANDON, index, 1)).isEqualTo(MISSING);
    }

    @Test
    void theSameStatementJoinsABuildAndAnotherOneFindsTheNameTaken() throws Exception {
        beginHalf("CREATE TABLE t(a)", "CREATE INDEX i ON t(a)");

        assertThat(state(Step.BEGIN, "CREATE INDEX i ON t(a)", 1)).isEqualTo(UNFINISHED);
        assertThat(((Failed) send(Step.BEGIN, "CREATE INDEX i ON t(a + 1)", 1)).message())
                .isEqualTo("index i already exists");
    }

    @Test
    void theFinishedIndexLosesTheStatisticsOfItsFirstRows() throws Exception {
        beginHalf("CREATE TABLE t(a)", "CREATE INDEX i ON t(a)");
        nodes.run("ANALYZE t");
        runToEnd("CREATE INDEX i ON t(a)", 2);

        assertThat(read("SELECT stat FROM sqlite_stat1")).containsExactly("4");
    }

    @Test
    void theFeedSeesWhatAnUnfinishedUniqueIndexReplacesAndNothingOfTheBuild() throws Exception {
        nodes.run("CREATE TABLE t(a)", "INSERT INTO t VALUES(1), (2), (3), (4)");
        nodes.run("PRAGMA watch = t");
        int before = read("SELECT op FROM _lightraft_changes").size();
        fillWithTwoRows("CREATE UNIQUE INDEX i ON t(a)");
        assertThat(read("SELECT op FROM _lightraft_changes")).hasSize(before);

        nodes.run("UPDATE OR REPLACE t SET a = 1 WHERE a = 2");

        assertThat(read("SELECT a FROM t")).containsExactly("1", "3", "4");
        assertThat(read("SELECT op FROM _lightraft_changes")).hasSize(before + 2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"1) THEN 1 END OR (a = 2)", "1) THEN (a, 0) < (1 / 0, 0) END", "1) THEN (a, 0) < (a, 1) END"})
    void aConditionThatOnlyLooksUnfinishedIsLeftAlone(String end) throws Exception {
        String index = "CREATE INDEX i ON t(a) WHERE /* unfinished: 0 rows, 0% */ /* 0 keys */ +rowid BETWEEN "
                + Long.MIN_VALUE + " AND " + Long.MAX_VALUE + " AND CASE WHEN (" + end;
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

        assertThat(send(Step.BEGIN, index, 1))
                .isInstanceOf(Failed.class)
                .isEqualTo(nodes.run(index).get(0));
    }
}
