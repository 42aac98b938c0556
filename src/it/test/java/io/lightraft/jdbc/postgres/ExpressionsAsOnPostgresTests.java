package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.jdbc.OneNode;
import io.lightraft.jdbc.postgres.NestedStatements.Generated;
import io.lightraft.load.source.SourceServer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares nested expressions with PostgreSQL, and with the driver of the last release. */
@Tag("thorough")
class ExpressionsAsOnPostgresTests {

    private static final String OPTION = "?compatibility=postgresql-15";
    private static final int STATEMENTS = 150;

    @TempDir
    static Path directory;

    private static SourceServer server;

    private sealed interface Answer {}

    private record Failure(String state, String message) implements Answer {}

    /** A query's rows, or those of the table after a write. */
    private record Rows(List<String> rows) implements Answer {}

    private interface Reader {
        Reader WITH_CLASSES = (result, column) -> shown(result.getObject(column));

        String read(ResultSet result, int column) throws SQLException;
    }

    @BeforeAll
    static void startPostgres() throws Exception {
        server = SourceServer.postgres(directory);
    }

    @AfterAll
    static void stopPostgres() throws Exception {
        if (server != null) {
            server.stop();
        }
    }

    @Test
    void generatedStatementsGiveTheSameValuesAndClasses() throws SQLException {
        SoftAssertions softly = new SoftAssertions();
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect(OPTION)) {
            for (long seed : Seeds.upTo(20)) {
                NestedStatements statements = new NestedStatements(seed, /* hasFurtherForms= */ false);
                createTables(statements, postgres, lightraft);
                for (int i = 0; i < 2 * STATEMENTS; i++) {
                    if (i == STATEMENTS) {
                        statements.addSignatureForms();
                    }
                    Generated statement = i % 4 == 0 ? statements.nextGrouped() : statements.next();
                    Answer expected = answer(postgres, statement, Reader.WITH_CLASSES);
                    if (expected instanceof Failure failure) { // it has types of a smaller range
                        softly.assertThat(failure.message())
                                .as("-Dseeds=%d: %s", seed, statement)
                                .containsAnyOf("out of range", "overflow");
                    } else {
                        softly.assertThat(answer(lightraft, statement, Reader.WITH_CLASSES))
                                .as("-Dseeds=%d: %s", seed, statement)
                                .isEqualTo(expected);
                    }
                }
            }
        }
        softly.assertAll();
    }

    @Test
    void whatPostgresRefusesFails() throws SQLException {
        SoftAssertions softly = new SoftAssertions();
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect(OPTION)) {
            for (long seed : Seeds.upTo(20)) {
                NestedStatements statements = new NestedStatements(seed, /* hasFurtherForms= */ false);
                createTables(statements, postgres, lightraft);
                int wrong = 0;
                for (int i = 0; i < 2 * STATEMENTS; i++) {
                    Generated statement = statements.nextMistyped();
                    if (answer(postgres, statement, ResultSet::getString) instanceof Failure expected
                            && expected.state().startsWith("42")) {
                        wrong++;
                        softly.assertThat(answer(lightraft, statement, ResultSet::getString))
                                .as("-Dseeds=%d: %s: %s", seed, statement, expected)
                                .isInstanceOf(Failure.class);
                    }
                }
                softly.assertThat(wrong)
                        .as("-Dseeds=%d: wrong statements", seed)
                        .isGreaterThan(STATEMENTS);
            }
        }
        softly.assertAll();
    }

    @Test
    void aDamagedStatementFailsOrGivesPostgresAnswer() throws SQLException {
        List<String> wrong = new ArrayList<>();
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect(OPTION)) {
            for (long seed : Seeds.upTo(20)) {
                NestedStatements statements = new NestedStatements(seed, /* hasFurtherForms= */ false);
                createTables(statements, postgres, lightraft);
                for (int i = 0; i < 2 * STATEMENTS; i++) {
                    Generated statement = statements.nextDamaged();
                    Reader reader = asFirstTyped();
                    Answer expected = answer(postgres, statement, reader);
                    if (answer(lightraft, statement, reader) instanceof Rows actual
                            && !actual.equals(expected)
                            && !dependsOnEvaluationOrder(expected)) {
                        wrong.add("%n-Dseeds=%d: %s: %s".formatted(seed, statement, expected));
                    }
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    /** SQLite skips a subquery that can't change the answer, such as one that is compared with NULL. */
    private static boolean dependsOnEvaluationOrder(Answer answer) {
        return answer instanceof Failure failure && failure.state().equals("21000");
    }

    /** A result with 15 digits may be refused too, because a product of its operands could have had more. */
    @Test
    void aDecimalIsStoredExactlyOrRefused() throws SQLException {
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect(OPTION)) {
            for (Connection connection : List.of(postgres, lightraft)) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute(
                            "CREATE TABLE a(x numeric, y numeric, z numeric); INSERT INTO a VALUES (0, 0, 0)");
                }
                connection.setAutoCommit(false);
            }
            for (long seed : Seeds.upTo(20)) {
                Random random = new Random(seed);
                int stored = 0;
                for (int i = 0; i < STATEMENTS; i++) {
                    String form = List.of("x / y", "x * y", "x + y", "(x - z) / y", "x / y * z", "x * y + z")
                            .get(i % 6);
                    Generated statement = given(
                            "UPDATE a SET x = ?, y = ?, z = ?; UPDATE a SET x = " + form,
                            decimal(random),
                            decimal(random),
                            decimal(random));
                    Answer actual = answer(lightraft, statement, Reader.WITH_CLASSES);
                    if (actual instanceof Failure failure) {
                        assertThat(failure.state())
                                .as("-Dseeds=%d: %s", seed, statement)
                                .isEqualTo("22003");
                    } else {
                        stored++;
                        assertThat(actual)
                                .as("-Dseeds=%d: %s", seed, statement)
                                .isEqualTo(answer(postgres, statement, Reader.WITH_CLASSES));
                    }
                }
                assertThat(stored).as("-Dseeds=%d: stored results", seed).isGreaterThan(STATEMENTS / 5);
            }
        }
    }

    private static BigDecimal decimal(Random random) {
        return BigDecimal.valueOf(1 + random.nextLong((long) Math.pow(10, 1 + random.nextInt(9))), random.nextInt(7));
    }

    @ParameterizedTest
    @MethodSource("wrongValues")
    void aParameterOfAnotherTypeFails(Generated statement) throws SQLException {
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect(OPTION)) {
            createTables(new NestedStatements(1, /* hasFurtherForms= */ false), postgres, lightraft);

            assertThat(answer(postgres, statement, ResultSet::getString)).isInstanceOf(Failure.class);
            assertThat(answer(lightraft, statement, ResultSet::getString)).isInstanceOf(Failure.class);
        }
    }

    static List<Generated> wrongValues() {
        return List.of(
                given("UPDATE a SET at = ?", 1_800_000_000_000L),
                given("UPDATE a SET n = ?", "1.5"),
                given("DELETE FROM a WHERE price < ?", "1,5"),
                given("DELETE FROM a WHERE due > ?", 5),
                given("DELETE FROM a WHERE n < ?", LocalDate.of(2026, 3, 1)),
                given("SELECT CAST(? AS integer)", "A-7"),
                given("SELECT CAST(? AS real)", "A-7"),
                given("DELETE FROM a WHERE at < ?", "soon"),
                given("DELETE FROM a WHERE due < ?", "soon"),
                given("DELETE FROM a WHERE at < ?::timestamp", "soon"),
                given("DELETE FROM a WHERE at < CAST(? AS timestamptz) - interval '1 day'", "soon"),
                given("DELETE FROM a WHERE at > ?::timestamp", 1_800_000_000_000L),
                given("SELECT ?::time", "soon"),
                given("INSERT INTO a(id, n) VALUES (?, 1), (?, 2) ON CONFLICT (id) DO UPDATE SET n = 3", 9, 9));
    }

    @Test
    void operatorsWithoutParenthesesGroupAsOnPostgres() throws SQLException {
        SoftAssertions softly = new SoftAssertions();
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect(OPTION)) {
            for (long seed : Seeds.upTo(20)) {
                NestedStatements statements = new NestedStatements(seed, /* hasFurtherForms= */ false);
                createTables(statements, postgres, lightraft);
                int valid = 0;
                for (int i = 0; i < STATEMENTS; i++) {
                    Generated statement = statements.nextChain();
                    Reader reader = asFirstTyped();
                    if (answer(postgres, statement, reader) instanceof Rows expected) {
                        valid++;
                        softly.assertThat(answer(lightraft, statement, reader))
                                .as("-Dseeds=%d: %s", seed, statement)
                                .isEqualTo(expected);
                    }
                }
                softly.assertThat(valid).as("-Dseeds=%d: valid queries", seed).isGreaterThan(STATEMENTS / 4);
            }
        }
        softly.assertAll();
    }

    @Test
    void otherGettersGoByTheTypeOfAComputedResultToo() throws SQLException {
        Generated texts = new Generated(
                "SELECT sum(price), min(price), sum(price * 0.1 + 0.2), round(sum(price)), max(n)::numeric(8, 2) FROM a",
                List.of());
        Generated numbers = new Generated("SELECT price + 0.2, price * 3 FROM a WHERE price IS NOT NULL", List.of());
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect(OPTION)) {
            createTables(new NestedStatements(1, /* hasFurtherForms= */ false), postgres, lightraft);
            Reader doubles = (result, column) -> String.valueOf(result.getDouble(column));

            assertThat(answer(lightraft, texts, ResultSet::getString))
                    .isEqualTo(answer(postgres, texts, ResultSet::getString));
            assertThat(answer(lightraft, numbers, doubles)).isEqualTo(answer(postgres, numbers, doubles));
        }
    }

    @Test
    void moneyStaysExactWithAParameter() throws SQLException {
        BigDecimal cents = new BigDecimal("0.30");
        assertSameAnswers(
                "CREATE TABLE t(id int, price numeric(9, 2)); INSERT INTO t VALUES (1, 0.10), (2, 1200.30)",
                given("SELECT id FROM t WHERE price * ? = 0.30", 3),
                given("SELECT id FROM t WHERE price - ? >= ?", new BigDecimal("1200"), cents),
                given("SELECT id FROM t WHERE ?::numeric + price <= ?", new BigDecimal("0.2"), cents),
                given(
                        "SELECT price * ?, (price + ?) * ?, price % ? FROM t",
                        3L, new BigDecimal("0.2"), new BigDecimal("1.19"), cents));
    }

    @Test
    void aTimestampBesideADateIsItsDay() throws SQLException {
        Timestamp morning = Timestamp.valueOf("2026-03-02 10:00:00");
        assertSameAnswers(
                "CREATE TABLE t(id int, due date); INSERT INTO t VALUES (1, '2026-03-02'), (2, '2026-03-03')",
                given("UPDATE t SET due = ? RETURNING due = '2026-03-02'", morning),
                given("INSERT INTO t VALUES (3, ?) RETURNING due::text", morning),
                given("SELECT id FROM t WHERE due >= ? AND ? BETWEEN due - 1 AND due", morning, morning),
                given("SELECT id FROM t WHERE due IN (?) OR due - 1 = ?::date", morning, morning),
                given("SELECT id FROM t WHERE due >= ?", morning.toLocalDateTime()));
    }

    @Test
    void anArrayMayBeATextOrHaveParameters() throws SQLException {
        assertSameAnswers(
                "CREATE TABLE t(id bigint, due date, tags text[]); INSERT INTO t VALUES (1, '2026-03-02', NULL), (2, NULL, NULL)",
                given("SELECT id FROM t WHERE id = ANY(?::bigint[])", "{1, 3, NULL}"),
                given("SELECT id FROM t WHERE due = ANY(CAST(? AS date[]))", "{2026-3-2}"),
                given(
                        "UPDATE t SET tags = ?::text[] RETURNING 'a \"b' = ANY(tags), '1' = ANY(tags)",
                        "{\"a \\\"b\",1}"),
                given("SELECT id FROM t WHERE id = ANY(ARRAY[?, ?]) AND id > ?", 1, 2, 1));
    }

    @Test
    void aSumOfBigintsIsADecimal() throws SQLException {
        assertSameAnswers(
                "CREATE TABLE t(n int, cents bigint); INSERT INTO t VALUES (1, 150), (2, 9007199254740993)",
                given("SELECT sum(n), sum(cents), coalesce(sum(cents), 0), sum(cents) + 1, max(cents) FROM t"),
                given("SELECT sum(cents) / 100, sum(sum(cents)) OVER () FROM t WHERE n = 1"));
    }

    @Test
    void aComputedColumnHasPostgresLabel() throws SQLException {
        assertSameAnswers(
                "CREATE TABLE t(id int, paid boolean); INSERT INTO t VALUES (1, true)",
                (result, column) -> result.getMetaData().getColumnLabel(column),
                given("SELECT count(*), count(paid), max(id) + 1, (min(id)), 1, count(*) > ? FROM t", 0),
                given(
                        "SELECT CASE WHEN paid THEN 1 END, CASE WHEN paid THEN 1 ELSE id END, ID::text::int, (id) FROM t"),
                given(
                        "SELECT CAST(1 AS bigint), date '2026-03-01', (id + 1)::numeric(9, 2), (SELECT id FROM t), (SELECT 1), EXISTS (SELECT 1) FROM t"),
                given("SELECT id + 1, abs(id) FROM t UNION SELECT 1, 2 ORDER BY 1"),
                given("UPDATE t SET id = 2 RETURNING id * 2, id::text, abs(id)"));
    }

    private static Generated given(String sql, Object... values) {
        return new Generated(sql, List.of(values));
    }

    /** Compares the values and classes that some queries give after a script. */
    private static void assertSameAnswers(String script, Generated... queries) throws SQLException {
        assertSameAnswers(script, Reader.WITH_CLASSES, queries);
    }

    private static void assertSameAnswers(String script, Reader reader, Generated... queries) throws SQLException {
        SoftAssertions softly = new SoftAssertions();
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect(OPTION)) {
            for (Connection connection : List.of(postgres, lightraft)) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute("SET TIME ZONE 'UTC';" + script);
                }
                connection.setAutoCommit(false);
            }
            for (Generated query : queries) {
                Answer expected = answer(postgres, query, reader);
                softly.assertThat(expected).as("%s", query).isInstanceOf(Rows.class);
                softly.assertThat(answer(lightraft, query, reader))
                        .as("%s", query)
                        .isEqualTo(expected);
            }
        }
        softly.assertAll();
    }

    @Test
    void aParameterHasTheTypeOfItsValue() throws SQLException {
        Map<Object, String> forms = Map.of(
                LocalDate.of(2026, 3, 2),
                "?;? + 1;due > ? - 30;(SELECT ?) - 1;coalesce(?, due) + n;coalesce(?, at);coalesce(?, due) = at"
                        + ";due + interval '1 day' <= ?;? = date_trunc('day', at);at::date = ?;due - ?;greatest(?, due)",
                LocalDateTime.of(2026, 3, 1, 0, 0),
                "?;coalesce(?, due);coalesce(due, ?) = at;coalesce(coalesce(?, due), at);coalesce(?, due) BETWEEN due AND at"
                        + ";at::date = ?;? <= due + 1;date_trunc('month', ?);at > ? - interval '1 day';extract(epoch FROM at - ?)",
                LocalDateTime.of(2026, 3, 1, 12, 30),
                "coalesce(?, due);CASE WHEN paid THEN ? ELSE due END;coalesce(due, ?) > due",
                LocalTime.of(12, 30),
                "?;due + ?;coalesce(?, at::time)",
                2,
                "at + ? * interval '1 day';at - make_interval(hours => ?);due - ?;left(name, ?);at + (? || ' days')::interval",
                0.5,
                "at + ? * interval '1 hour';?;price * ?;n + ?;coalesce(?, price)",
                new BigDecimal("1.25"),
                "?;price * ?;n / ?;n + ?;coalesce(?, price)");
        SoftAssertions softly = new SoftAssertions();
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect(OPTION)) {
            createTables(new NestedStatements(1, /* hasFurtherForms= */ false), postgres, lightraft);
            for (Map.Entry<Object, String> value : forms.entrySet()) {
                for (String form : value.getValue().split(";")) {
                    String named = form.replace("?", "p.it");
                    for (String sql : List.of(
                            "SELECT id, " + form + " FROM a",
                            "WITH p AS (SELECT ? AS it) SELECT id, " + named + " FROM a, p",
                            "SELECT id, " + named + " FROM a, (VALUES (?)) AS p(it)")) {
                        Generated statement = new Generated(sql, List.of(value.getKey()));
                        Answer actual = answer(lightraft, statement, Reader.WITH_CLASSES);
                        if (sql.contains("due - p.it")
                                && value.getKey() instanceof Integer) { // days must be a bare parameter
                            softly.assertThat(actual).as(sql).isInstanceOf(Failure.class);
                        } else {
                            softly.assertThat(actual)
                                    .as("%s", statement)
                                    .isEqualTo(answer(postgres, statement, Reader.WITH_CLASSES));
                        }
                    }
                }
            }
        }
        softly.assertAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {"?types=declared", OPTION})
    void whatTheLastReleaseGotRightIsStillRight(String properties) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        int right = 0;
        try (OneNode node = OneNode.shared();
                LastRelease release = new LastRelease();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection creator = release.connect(node.url + OPTION);
                Connection before = release.connect(node.url + properties);
                Connection plain = node.connect("");
                Connection now = node.connect(properties)) {
            if (properties.equals(OPTION)) { // in another zone than the URL's, an old timestamp column needs an ALTER
                try (Statement statement = now.createStatement()) {
                    statement.execute("SET TIME ZONE 'UTC'");
                }
            }
            now.setAutoCommit(false);
            plain.setAutoCommit(false);
            // Without the option SQLite's rules apply, and two of them may give PostgreSQL's result by accident.
            // A new seed may have such a statement, so those seeds are fixed.
            long[] drawn = Seeds.upTo(8);
            for (long seed : properties.equals(OPTION)
                    ? drawn
                    : LongStream.rangeClosed(1, Math.min(drawn.length, 8)).toArray()) {
                NestedStatements statements = new NestedStatements(seed, /* hasFurtherForms= */ true);
                createTables(statements, postgres, creator);
                for (int i = 0; i < STATEMENTS; i++) {
                    Generated statement = statements.next();
                    Reader reader = asFirstTyped();
                    if (answer(postgres, statement, reader) instanceof Rows expected
                            && answer(before, statement, reader).equals(expected)
                            && (properties.equals(OPTION) || hasSqlitesSyntax(plain, statement))) {
                        right++;
                        softly.assertThat(answer(now, statement, reader))
                                .as("-Dseeds=%d: %s", seed, statement)
                                .isEqualTo(expected);
                    }
                }
            }
        }
        softly.assertAll();
        System.out.printf("With %s, the last release got %d statements right%n", properties, right);
    }

    /** With {@code types=declared}, the last release could turn {@code date '2026-03-01'} into a call of date() by accident. */
    private static boolean hasSqlitesSyntax(Connection plain, Generated statement) throws SQLException {
        return !(answer(plain, statement, ResultSet::getString) instanceof Failure failure
                && failure.message().contains("syntax error"));
    }

    /** Reads each column with the getter for the type that it has in the first database. */
    private static Reader asFirstTyped() {
        Map<Integer, Integer> types = new HashMap<>();
        return (result, column) -> {
            types.putIfAbsent(column, result.getMetaData().getColumnType(column));
            Object value = switch (types.get(column)) {
                case Types.BIT -> result.getBoolean(column);
                case Types.INTEGER, Types.BIGINT, Types.NUMERIC, Types.DOUBLE -> result.getBigDecimal(column);
                case Types.TIMESTAMP -> result.getObject(column, LocalDateTime.class);
                default -> result.getString(column);
            };
            return shown(result.wasNull() ? null : value);
        };
    }

    /** The file has statements that worked there, many in SQLite's or H2's SQL, for which PostgreSQL is no measure. */
    @ParameterizedTest
    @ValueSource(strings = {"?types=declared", OPTION})
    void whatTheLastReleaseRanGivesTheSameValues(String properties) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        try (OneNode node = OneNode.shared();
                LastRelease release = new LastRelease();
                Connection before = release.connect(node.url + properties);
                Connection now = node.connect(properties);
                Connection creator = node.connect(OPTION)) {
            createTables(new NestedStatements(1, /* hasFurtherForms= */ false), creator);
            now.setAutoCommit(false);
            int accepted = 0;
            List<String> lines = Files.readAllLines(Path.of("src/it/test/resources/postgres/released.sql"));
            for (String sql : lines) {
                Generated statement = new Generated(sql, sql.contains("?") ? List.of("2026-3-2") : List.of());
                if (answer(before, statement, ExpressionsAsOnPostgresTests::valueOf) instanceof Rows expected) {
                    accepted++;
                    Answer actual = answer(now, statement, ExpressionsAsOnPostgresTests::valueOf);
                    boolean failsAsOnPostgres = properties.equals(OPTION)
                            && actual instanceof Failure failure
                            && failure.state().matches("42703|42803|42804|42883");
                    if (failsAsOnPostgres) {
                        accepted--;
                    } else {
                        softly.assertThat(actual).as(sql).isEqualTo(expected);
                    }
                }
            }
            assertThat(accepted).isGreaterThan(lines.size() / 2);
        }
        softly.assertAll();
    }

    /** The last release spelled numbers, booleans and the fractions of times differently in {@code getString}. */
    private static String valueOf(ResultSet result, int column) throws SQLException {
        Object value = result.getObject(column);
        if (value instanceof BigDecimal number) {
            return shown(number);
        }
        return value instanceof Number || value instanceof Boolean
                ? value.toString()
                : String.valueOf(result.getString(column)).replaceFirst("(:\\d\\d(\\.\\d*[1-9])?)\\.?0*$", "$1");
    }

    private static void createTables(NestedStatements statements, Connection... connections) throws SQLException {
        for (String table : List.of("a", "b")) {
            String rows = IntStream.rangeClosed(1, 6).mapToObj(statements::row).collect(Collectors.joining(", "));
            for (Connection connection : connections) {
                connection.setAutoCommit(false);
                try (Statement statement = connection.createStatement()) {
                    statement.execute("DROP TABLE IF EXISTS " + table + "; CREATE TABLE " + table
                            + NestedStatements.COLUMNS + "; INSERT INTO " + table + " VALUES " + rows);
                }
                connection.commit();
            }
        }
    }

    /** Runs a statement, and undoes it. */
    private static Answer answer(Connection connection, Generated statement, Reader reader) throws SQLException {
        try (PreparedStatement prepared = connection.prepareStatement(statement.sql());
                Statement all = connection.createStatement()) {
            for (int i = 0; i < statement.values().size(); i++) {
                prepared.setObject(i + 1, statement.values().get(i));
            }
            ResultSet result = prepared.execute() ? prepared.getResultSet() : all.executeQuery("SELECT * FROM a");
            List<String> rows = new ArrayList<>();
            while (result.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(reader.read(result, i));
                }
                rows.add(row.toString());
            }
            return new Rows(rows.stream().sorted().toList());
        } catch (SQLException e) {
            return new Failure(String.valueOf(e.getSQLState()), String.valueOf(e.getMessage()));
        } finally {
            connection.rollback();
        }
    }

    private static String shown(Object value) {
        if (value instanceof BigDecimal number) {
            return "decimal " + number.stripTrailingZeros().toPlainString();
        }
        return value == null ? "null" : value.getClass().getSimpleName() + " " + value;
    }
}
