package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Seeds;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** By default, a value takes the form of the column that it goes into. */
class DeclaredTypesTests extends StatementFixture {

    private static final String AS_GIVEN = "?types=sqlite";

    private static final UUID ID = UUID.fromString("0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d");

    private static final List<String> WAYS_TO_STORE = List.of(
            "REPLACE INTO t VALUES (1, ?)",
            "INSERT OR REPLACE INTO main.T(\"V\", id) VALUES (NULL, 1), (?, 1)",
            "REPLACE INTO t SELECT id, ? AS w FROM t ORDER BY id",
            "WITH given(a, b) AS (VALUES (1, ?)) REPLACE INTO t SELECT * FROM given",
            "INSERT INTO t VALUES (1, NULL) ON CONFLICT(id) DO UPDATE SET v = ?",
            "INSERT INTO t SELECT 1, ? WHERE true ON CONFLICT DO UPDATE SET v = excluded.v RETURNING id",
            "UPDATE t AS x SET v=? WHERE x.id = 1;",
            "UPDATE t SET v = coalesce(?, v) -- keep it",
            "UPDATE t SET v = CASE WHEN id = 1 THEN ? END, id = 1",
            "UPDATE t SET (id, v) = (1, ?)",
            "UPDATE t SET (id, v) = (SELECT t.id, ?)",
            "UPDATE t SET v = s.w FROM (SELECT ? w) s");

    private static final List<String> WAYS_TO_FIND = List.of(
            "t WHERE v = ?",
            "t WHERE ? = t.v",
            "t WHERE v IN (?, ?)",
            "t WHERE v BETWEEN ? AND ?",
            "t WHERE ? BETWEEN v AND v",
            "t WHERE v >= ? AND v <= ? AND NOT (v > ? OR v < ? OR v <> ?)",
            "(SELECT v AS k FROM t) WHERE k = ?");

    private static final List<String> INDIRECT_WAYS_TO_FIND =
            List.of("t WHERE v = coalesce(?, v)", "t WHERE (id, v) = (1, ?)", "t WHERE v IS ?");

    private void create(String properties, String type) throws SQLException {
        connection.close();
        connection = node.connect(properties);
        statement = connection.createStatement();
        statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, v " + type + "); INSERT INTO t(id) VALUES (1)");
    }

    private void create(String type) throws SQLException {
        create("", type);
    }

    private static List<String> withParameterAndLiteral(List<String> statements, String text) {
        return statements.stream()
                .flatMap(sql -> Stream.of(sql, sql.replace("?", "'" + text + "'")))
                .toList();
    }

    private void assertFinds(List<String> ways, Object value) throws SQLException {
        for (String from : ways) {
            assertThat(run("SELECT count(*) FROM " + from, value)).as(from).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NUMERIC(19, 2)           | 2.675                                | 2.68
            decimal(19,2)            | -1.005                               | -1.01
            DECIMAL(10)              | 2.5                                  | 3
            DECIMAL                  | 2.675                                | 2.675
            NUMERIC(19, 2)           | 9999999999999.99                     | 9999999999999.99
            NUMERIC(19, 4)           | 9999999999999.99                     | 9999999999999.99
            NUMERIC(38, 2)           | 12345678901234.56                    | 12345678901234.56
            NUMERIC(38, 2)           | 123456789012345678.00                | 123456789012345678
            NUMERIC(19, 2)           | unknown                              | unknown
            TEXT                     | 2026-03-01T10:00                     | 2026-03-01T10:00
            TIMESTAMP                | 2026-03-01T10:00                     | 2026-03-01 10:00:00.000
            DATETIME(6)              | 2026-3-1 9:00:00.123450              | 2026-03-01 09:00:00.12345
            timestamp with time zone | 2026-03-01 00:30:00.5+01             | 2026-02-28 23:30:00.500
            TIMESTAMP                | 2026-03-01                           | 2026-03-01 00:00:00.000
            TIMESTAMP                | -infinity                            | -infinity
            DATETIME                 | 0000-00-00 00:00:00                  | 0000-00-00 00:00:00
            DATE                     | 2026-3-1T10:00                       | 2026-03-01
            TIME                     | 9:30                                 | 09:30:00.000
            TIME                     | 24:00:00                             | 24:00:00
            UUID                     | 0A1B2C3D-4E5F-4A6B-8C7D-9E0F1A2B3C4D | 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d
            UUID TEXT                | {0a1b2c3d4e5f4a6b8c7d9e0f1a2b3c4d}   | 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d
            """)
    void everyWayToStoreGivesTheColumnsForm(String type, String given, String stored) throws SQLException {
        create(type);
        connection.setAutoCommit(false);
        for (String sql : withParameterAndLiteral(WAYS_TO_STORE, given)) {
            run(sql, given);

            assertThat(query("SELECT v FROM t")).as(sql).isEqualTo(stored);
            connection.rollback();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "TIMESTAMP, 2026-03-01T10:00:00Z, 2026-03-01 10:00:00.0",
        "DATE, 2026-03-01, 2026-03-01 00:00:00.0",
        "TIME, 10:00:00.000000, 10:00",
        "UUID, 0a1b2c3d4e5f4a6b8c7d9e0f1a2b3c4d, 0A1B2C3D-4E5F-4A6B-8C7D-9E0F1A2B3C4D"
    })
    void oneSpellingFindsAnother(String type, String stored, String sought) throws SQLException {
        create(type);
        run("UPDATE t SET v = ?", stored);

        assertFinds(withParameterAndLiteral(WAYS_TO_FIND, sought), sought);
        assertFinds(withParameterAndLiteral(INDIRECT_WAYS_TO_FIND, sought), sought);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            v/2                                      | 2.5
            t.v * 19 / 100                           | 0.95
            (v + 2) / 2                              | 3.5
            id / t.v                                 | 0.2
            -coalesce(v, 0) / 4 / 2                  | -0.63
            CASE WHEN id = 1 THEN v END / 2          | 2.5
            (SELECT sum(v) / (count(*) + 1) FROM t)  | 2.5
            v + 3 / 2                                | 6
            v * (3 / 2)                              | 5
            CAST(v AS INTEGER) / 2                   | 2
            CASE WHEN (v > 1) THEN (id + 2) / 2 END  | 1
            """)
    void aWholeAmountIsDividedAsADecimalAndIntegersAreNot(String expression, String stored) throws SQLException {
        create("NUMERIC(19, 2)");
        statement.execute("UPDATE t SET v = 5.00");

        statement.execute("UPDATE t SET v = " + expression);

        assertThat(query("SELECT v FROM t")).isEqualTo(stored);
    }

    @Test
    void everyWayToStoreRoundsUnderReadCommitted() throws SQLException {
        create("?isolation=read-committed", "NUMERIC(19, 2)");
        for (String sql : WAYS_TO_STORE) {
            statement.execute("UPDATE t SET v = 0");
            run(sql.replace("?", "? * 0.5"), new BigDecimal("5.35"));

            assertThat(query("SELECT v FROM t")).as(sql).isEqualTo("2.68");
        }
    }

    @Test
    void aTextFindsTheWholeSecondsThatSqlitesFunctionsWrite() throws SQLException {
        create("TIMESTAMP");
        statement.execute("UPDATE t SET v = datetime('2026-03-01')");

        assertFinds(withParameterAndLiteral(WAYS_TO_FIND, "2026-03-01T00:00"), LocalDate.of(2026, 3, 1));
        assertThat(query("SELECT id FROM t WHERE v > '2026-03' AND date(v) = '2026-03-01'"))
                .isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {AS_GIVEN, ""})
    void aUuidFindsItsBytes(String properties) throws SQLException {
        create(properties, "BLOB");
        run("UPDATE t SET v = coalesce(?, v)", ID);

        assertThat(query("SELECT typeof(v) FROM t")).isEqualTo("blob");
        assertFinds(WAYS_TO_FIND, ID);
        assertFinds(INDIRECT_WAYS_TO_FIND, ID);
        assertFinds(List.of("t WHERE +v = ?"), ID);
    }

    @Test
    void theTextOfAUuidFindsEitherFormInABlobColumn() throws SQLException {
        create(AS_GIVEN, "BLOB");
        run("INSERT INTO t VALUES (2, ?)", ID);
        run("INSERT INTO t VALUES (3, ?)", ID.toString());

        assertThat(run("SELECT typeof(v) FROM t WHERE v = ? ORDER BY id", ID.toString()))
                .isEqualTo("blob text");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NUMERIC(19, 2) | 12345678901234567.89 | 22003
            NUMERIC(19, 2) | 1e999999999          | 22003
            NUMERIC        | 0.12345678901234567891 | 22003
            TIMESTAMP      | 2026-02-30 10:00:00  | 22007
            TIME           | noon                 | 22007
            UUID           | 1-2-3-4-5            | 22018
            """)
    void aValueThatTheColumnCannotKeepIsRefused(String type, String value, String state) throws SQLException {
        create(type);

        assertThatThrownBy(() -> run("UPDATE t SET v = ?", value))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state))
                .hasMessageContaining("t.v");
        assertThat(run("SELECT count(*) FROM t WHERE v = ?", value)).isEqualTo("0");
    }

    @Test
    void aComparedDecimalIsNotRoundedEvenIfItIsAlsoStored() throws SQLException {
        create("NUMERIC(19, 2)");
        statement.execute("UPDATE t SET v = 3.7981");

        assertThat(run("SELECT count(*) FROM t WHERE v = ? OR v = 3.7981", new BigDecimal("3.7981")))
                .isEqualTo("0");
        assertThat(run("UPDATE t SET v = ?1 WHERE v > ?1 RETURNING v", new BigDecimal("3.7981")))
                .isEqualTo("3.8");
    }

    @Test
    void withSqlitesTypesValuesAreStoredAsGivenAndKeepFifteenDigits() throws SQLException {
        create(AS_GIVEN, "NUMERIC(19, 2)");
        for (String amount : List.of("3.7981", "9999999999999.99", "-8796093022208.03")) {
            run("UPDATE t SET v = ?", new BigDecimal(amount));

            assertThat(firstRow("SELECT v FROM t").getBigDecimal(1)).isEqualTo(amount);
            assertThat(firstRow("SELECT max(v) FROM t").getBigDecimal(1)).isEqualTo(amount);
        }
    }

    @Test
    void aScriptOrBatchSeesTheTablesThatItCreates() throws SQLException {
        create("TEXT");
        statement.execute("DROP TABLE t; CREATE TABLE t(v DECIMAL(9, 1)); INSERT INTO t VALUES (1.255)");
        assertThat(query("SELECT v FROM t")).isEqualTo("1.3");

        batch("DROP TABLE t", "CREATE TABLE t(v DECIMAL(9, 2))", "INSERT INTO t VALUES (1.255)");
        assertThat(query("SELECT v FROM t")).isEqualTo("1.26");

        assertThatThrownBy(() -> batch("DROP TABLE t", "INSERT INTO t VALUES (1)"))
                .hasMessageContaining("no such table");
        assertThat(query("SELECT v FROM t")).isEqualTo("1.26");
        assertThat(connection.getAutoCommit()).isTrue();
    }

    private void batch(String... statements) throws SQLException {
        for (String sql : statements) {
            statement.addBatch(sql);
        }
        assertThat(statement.executeBatch()).hasSameSizeAs(statements);
    }

    @Test
    void generatedAmountsAreComputedLikeBigDecimals() throws SQLException {
        create("DECIMAL(19, 2), result DECIMAL(19, 2)");
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        BigDecimal rate = new BigDecimal("0.95");
        assertComputes(seed, amounts(random, 15), "v + 0", amount -> amount);
        assertComputes(seed, amounts(random, 14), "v - 0.95", amount -> amount.subtract(rate));
        assertComputes(seed, amounts(random, 13), "v * 0.95", amount -> amount.multiply(rate));
        assertComputes(
                seed,
                amounts(random, 13),
                "v / 12.0",
                amount -> amount.divide(BigDecimal.valueOf(12), MathContext.DECIMAL128));
        assertComputes(seed, amounts(random, 9), "v - v * 0.95", amount -> amount.subtract(amount.multiply(rate)));
    }

    @ParameterizedTest
    @CsvSource({
        "TIMESTAMP, datetime, 2026-03-01T10:00, 2026-03-01 10:00:00.000",
        "DATETIME, timestamp(6), 2026-03-01 10:00:00.5, 2026-03-01 10:00:00.500",
        "DATE, date, 2026-3-1, 2026-03-01",
        "TIME, time, 9:30, 09:30:00.000",
        "UUID, uuid, 0A1B2C3D4E5F4A6B8C7D9E0F1A2B3C4D, 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d"
    })
    void aCastToTheColumnsTypeKeepsTheValue(String type, String cast, String given, String stored) throws SQLException {
        create(type);
        connection.setAutoCommit(false);
        for (String sql : withParameterAndLiteral(withCast(WAYS_TO_STORE, cast), given)) {
            connection.rollback();
            run(sql, given);

            assertThat(query("SELECT v FROM t")).as(sql).isEqualTo(stored);
        }
        connection.commit();
        assertFinds(withParameterAndLiteral(withCast(WAYS_TO_FIND, cast), given), given);
    }

    private static List<String> withCast(List<String> statements, String type) {
        return statements.stream()
                .map(sql -> sql.replace("?", "cast(? as " + type + ")"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"v = '9999-12-31 00:00:00.000'", "v >= '2026-01-01'"})
    void anUpsertFindsItsPartialIndex(String condition) throws SQLException {
        create("TIMESTAMP");
        statement.execute("CREATE UNIQUE INDEX latest ON t(v) WHERE " + condition);
        statement.execute("UPDATE t SET v = '9999-12-31'");

        statement.execute("INSERT INTO t VALUES (2, '9999-12-31') ON CONFLICT(v) WHERE " + condition
                + " DO UPDATE SET id = 3 WHERE v = '9999-12-31T00:00'");

        assertThat(query("SELECT id FROM t")).isEqualTo("3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            v = '9999-12-31 00:00:00.000' | ''
            v = '9999-12-31 00:00:00.000' | ?types=declared
            v = '9999-12-31'              | ?types=declared
            v >= '2026-01-01'             | ?types=sqlite
            v > '2026-01-01T00:00'        | ?types=declared
            v > other                     | ?types=sqlite
            """)
    void aQueryUsesThePartialIndexWhoseConditionItRepeats(String condition, String creator) throws SQLException {
        create("TIMESTAMP, other TIMESTAMP, item INTEGER");
        try (Connection other = node.connect(creator)) {
            other.createStatement().execute("CREATE UNIQUE INDEX latest ON t(item) WHERE " + condition);
        }
        String insert = "INSERT INTO t(v, other, item) VALUES ('9999-12-31', '2026-01-01', 7)";
        statement.execute(insert);

        assertThatThrownBy(() -> statement.execute(insert)).hasMessageContaining("UNIQUE");
        assertThat(query("SELECT item FROM t INDEXED BY latest WHERE item = 7 AND t." + condition))
                .isEqualTo("7");
    }

    @Test
    void aQueryUsesTheIndexOnAnExpressionThatItRepeats() throws SQLException {
        create("TIMESTAMP");
        statement.execute("CREATE INDEX until ON t(coalesce(v, '9999-12-31'))");

        String query = "SELECT id FROM t WHERE coalesce(v, '9999-12-31') = '9999-12-31T00:00'";

        assertThat(query(query)).isEqualTo("1");
        assertThat(firstRow("EXPLAIN QUERY PLAN " + query).getString("detail")).startsWith("SEARCH");
    }

    @Test
    void aTableFromAQueryHasTheRowsThatTheQueryFinds() throws SQLException {
        create("TIMESTAMP");
        statement.execute("UPDATE t SET v = '2026-01-01 00:00:00'");

        statement.execute("CREATE TABLE archive AS SELECT * FROM t WHERE v <= '2026-01-01 00:00:00'");
        statement.execute("CREATE TABLE summary AS SELECT max(+v) AS latest FROM t WHERE +v <= '2026-01-01'");

        assertThat(query("SELECT count(*) FROM summary WHERE latest <= '2026-01-01 00:00:00'"))
                .isEqualTo("1");
        assertThat(query("SELECT id FROM archive WHERE v = '2026-01-01 00:00:00'"))
                .isEqualTo("1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TIMESTAMP | CASE WHEN end > 0 THEN '2026-03-01T10:00' END | 2026-03-01 10:00:00.000
            TIMESTAMP | note                                          | 2026-03-01 10:00:00.000
            TIMESTAMP | date(note)                                    | 2026-03-01 00:00:00.000
            TIMESTAMP | datetime(note, '+1 day')                      | 2026-03-02 10:00:00.000
            TIMESTAMP | coalesce(nullif('none', 'none'), note)        | 2026-03-01 10:00:00.000
            TIMESTAMP | end                                           | 1
            DATE      | datetime(note)                                | 2026-03-01
            TIME      | datetime(note)                                | 10:00:00.000
            BOOLEAN   | ('off')                                       | 0
            """)
    void aComputedValueTakesTheColumnsForm(String type, String expression, String stored) throws SQLException {
        create(type + ", end INTEGER DEFAULT 1, note TEXT DEFAULT '2026-03-01T10:00'");

        statement.execute("UPDATE t SET v = " + expression);

        assertThat(query("SELECT v FROM t")).isEqualTo(stored);
    }

    @Test
    void theManualsStatementConvertsOldRows() throws SQLException {
        create("TIMESTAMP");
        try (Connection other = node.connect(AS_GIVEN)) {
            other.createStatement().execute("UPDATE t SET v = '2026-03-01T10:00:00.5'");
        }

        assertThat(query("UPDATE t SET v = v || '' RETURNING v")).isEqualTo("2026-03-01 10:00:00.500");
    }

    @Test
    void aTriggersConditionsFindWhatTheDriverStores() throws SQLException {
        create("TIMESTAMP");
        statement.execute("""
                CREATE TABLE history(v TEXT);
                INSERT INTO history VALUES ('9999-12-31T00:00');
                CREATE TRIGGER closes AFTER INSERT ON t WHEN new.v = '9999-12-31' BEGIN
                  UPDATE t SET v = '2026-03-01' WHERE v = '9999-12-31T00:00' AND id <> new.id;
                  UPDATE history SET v = 'closed' WHERE v >= '9999-12-31T00:00';
                END""");
        statement.execute("UPDATE t SET v = '9999-12-31'");

        statement.execute("INSERT INTO t VALUES (2, '9999-12-31')");

        assertThat(query("SELECT id FROM t WHERE v = '2026-03-01' UNION ALL SELECT v FROM history"))
                .isEqualTo("1 closed");
    }

    @Test
    void aValueWithSeveralUsesIsConvertedForEach() throws SQLException {
        create("TIMESTAMP, day DATE, note TEXT");

        run("UPDATE t SET day = x, v = x, note = 'at ' || x FROM (SELECT ? AS x)", "2026-3-1T9:30");

        assertThat(query("SELECT day || ', ' || v || ', ' || note FROM t"))
                .isEqualTo("2026-03-01, 2026-03-01 09:30:00.000, at 2026-3-1T9:30");
    }

    @Test
    void whatIsNoDateIsRefusedAlsoWithinAnExpression() throws SQLException {
        create("DATE");
        for (String sql : WAYS_TO_STORE) {
            assertThatThrownBy(() -> run(sql, "2026-02-30")).as(sql).hasMessageContaining("Cannot store");
            assertThatThrownBy(() -> run(sql, LocalDate.of(10_000, 1, 1)))
                    .as(sql)
                    .hasMessageContaining("years 0 to 9999");
        }
        run("UPDATE t SET v = ?", "2026-03-01");

        assertThat(run("SELECT id FROM t WHERE v < ?", LocalDate.MAX)).isEqualTo("1");
        assertThat(run("SELECT id FROM t WHERE v > ?", LocalDateTime.MIN)).isEqualTo("1");
    }

    @Test
    void theLastDateIsStoredAndSortsLast() throws SQLException {
        create("DATE");
        try (Connection other = node.connect(AS_GIVEN)) {
            other.createStatement().execute("UPDATE t SET v = '" + LocalDate.MAX + "'");
        }
        assertThat(run("SELECT id FROM t WHERE v = ?", LocalDate.MAX)).isEqualTo("1");

        run("UPDATE t SET v = ?", LocalDate.MAX);

        assertFinds(WAYS_TO_FIND, LocalDate.MAX);
        assertThat(firstRow("SELECT v FROM t WHERE v > '9999-12-31'").getObject(1, LocalDate.class))
                .isEqualTo(LocalDate.MAX);
    }

    @Test
    void aBooleanWhoseCheckListsWordsKeepsThem() throws SQLException {
        create("BOOLEAN CHECK (v IN ('Y', 'N')), other BOOLEAN");

        run("UPDATE t SET v = ?, other = ?", "Y");

        assertThat(query("SELECT v || other FROM t WHERE v = 'Y'")).isEqualTo("Y1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"coalesce(v, ?) = 1", "CASE coalesce(v, ?) WHEN TRUE THEN 1 END", "iif(v, v, ?) IN (1, 2)"})
    void aTextThatStandsInForABooleanEqualsItsNumber(String condition) throws SQLException {
        create("BOOLEAN");

        for (String sql : withParameterAndLiteral(List.of("UPDATE t SET id = id + 1 WHERE " + condition), "true")) {
            run(sql, "true");
        }

        assertThat(query("SELECT id || '' FROM t")).isEqualTo("3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "coalesce(v, ?) IN (made, '2026-03-02')",
                "coalesce(v, ?) IN (made, day)",
                "coalesce(v, ?) BETWEEN made AND '2026-03-02'",
                "coalesce(v, ?) BETWEEN made AND day",
                "CASE coalesce(v, ?) WHEN made THEN 0 WHEN '2026-03-02' THEN 1 END"
            })
    void aValueThatStandsInForADateStaysOneBesideATimestamp(String condition) throws SQLException {
        create("DATE, day DATE DEFAULT '2026-03-02', made TIMESTAMP DEFAULT '2026-03-01 10:00:00.000'");
        String update = "UPDATE t SET id = id + 1 WHERE " + condition;

        for (String sql : withParameterAndLiteral(List.of(update), "2026-03-02")) {
            run(sql, "2026-03-02");
        }
        run(update, LocalDate.of(2026, 3, 2));

        assertThat(query("SELECT id || '' FROM t")).isEqualTo("4");
    }

    @ParameterizedTest
    @CsvSource({"DATE, 0", "BOOLEAN, N", "TIMESTAMP, 1900-01-01"})
    void nullifSeesTheTextThatItDrops(String type, String text) throws SQLException {
        create(type);

        for (String sql : withParameterAndLiteral(List.of("UPDATE t SET v = nullif(?, '" + text + "')"), text)) {
            run(sql, text);
            assertThat(query("SELECT typeof(v) FROM t")).as(sql).isEqualTo("null");
        }
    }

    @Test
    void aDecimalIsANumberOnItsWayToAColumn() throws SQLException {
        create("DECIMAL(9, 2) DEFAULT 119");

        run("UPDATE t SET v = coalesce(nullif(?, 0), v)", BigDecimal.ZERO);
        run("UPDATE t SET v = max(v, s.w) FROM (SELECT ? AS w) s", BigDecimal.TEN);

        assertThat(query("SELECT CAST(v AS INTEGER) FROM t")).isEqualTo("119");
    }

    @Test
    void aLongListFindsAllSpellingsByItsIndex() throws SQLException {
        create("TIMESTAMP DEFAULT '2026-03-01 00:00:00'");
        statement.execute("CREATE INDEX times ON t(v); INSERT INTO t VALUES (2, '2026-03-01'), (3, '2026-03-02')");

        assertThat(run("SELECT id FROM t INDEXED BY times WHERE v IN (?" + ", ?".repeat(70_000) + ")", "2026-3-1"))
                .isEqualTo("1 2");
        assertThat(query(
                        "SELECT id FROM t WHERE v IN (date('2026-03-02')" + ", date('2026-03-03')".repeat(2_000) + ")"))
                .isEqualTo("3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE t SET v = %s", "REPLACE INTO t SELECT id, %s FROM t"})
    void aStoredExpressionIsComputedOnceForEachRow(String write) throws SQLException {
        create("TIMESTAMP");
        statement.execute("INSERT INTO t(id) VALUES (NULL)" + ", (NULL)".repeat(200));

        statement.execute(write.formatted("iif(random() % 2, date('2026-03-01'), datetime('2026-04-02 11:30'))"));

        assertThat(query("SELECT DISTINCT v FROM t ORDER BY v"))
                .isEqualTo("2026-03-01 00:00:00.000 2026-04-02 11:30:00.000");
    }

    @Test
    void besideADateATextLosesItsTimeAndATimestampDoesNot() throws SQLException {
        create("DATE");
        statement.execute("UPDATE t SET v = '2026-03-01 10:00:00'");

        assertThat(query("SELECT id FROM t WHERE v = '2026-03-01 10:00:00'")).isEqualTo("1");
        assertThat(query("SELECT id FROM t WHERE v < {ts '2026-03-01 20:00:00'}"))
                .isEqualTo("1");
        assertThat(run("SELECT id FROM t WHERE v < ?", LocalDateTime.of(2026, 3, 1, 10, 0)))
                .isEqualTo("1");
    }

    @Test
    void aTextIsComparedWithMillisecondsAndWithText() throws SQLException {
        create("?dates=millis", "TIMESTAMP");
        run("UPDATE t SET v = ?", Timestamp.valueOf("2026-03-01 10:00:00"));
        run("INSERT INTO t VALUES (2, ?)", LocalDateTime.of(2026, 3, 1, 10, 0));

        assertThat(query("SELECT id FROM t WHERE v < '2020-01-01' OR v > '2026-03-01 10:00:00'"))
                .isEmpty();
        assertThat(run("SELECT id FROM t WHERE v = ?1 AND v BETWEEN ?1 AND ?1", "2026-03-01T10:00"))
                .isEqualTo("1 2");
    }

    @Test
    void bothInstantsOfARepeatedHourAreReadBack() throws SQLException {
        create("?zone=Europe/Berlin", "TIMESTAMP");
        for (Instant at : List.of(Instant.parse("2026-10-25T00:30:00Z"), Instant.parse("2026-10-25T01:30:00Z"))) {
            run("UPDATE t SET v = ?", at);

            assertThat(firstRow("SELECT v FROM t").getObject(1, Instant.class)).isEqualTo(at);
            assertFinds(WAYS_TO_FIND, at);
        }
    }

    @Test
    void aTextStillFindsWhatAClientWithSqlitesTypesHasStoredForIt() throws SQLException {
        create("TIMESTAMP");
        try (Connection other = node.connect(AS_GIVEN)) {
            other.createStatement().execute("UPDATE t SET v = '2026-03-01T10:00:00Z'");
        }

        assertThat(run("SELECT id FROM t WHERE v = ?", "2026-03-01T10:00:00Z")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {AS_GIVEN, ""})
    void aRewrittenColumnKeepsItsLabel(String properties) throws SQLException {
        create(properties, "BLOB, price DECIMAL(9, 2), at TIMESTAMP");
        List<String> labels = List.of("sum(v = ?)", "price / 2", "at = ? AND id", "?", "at > CAST(? AS TIMESTAMP)");
        for (Object value : List.of(ID, ID.toString(), BigDecimal.ONE, LocalDateTime.of(2026, 3, 1, 0, 0))) {
            try (PreparedStatement query =
                    connection.prepareStatement("SELECT " + String.join(", ", labels) + " FROM t")) {
                for (int i = 1; i <= query.getParameterMetaData().getParameterCount(); i++) {
                    query.setObject(i, value);
                }
                ResultSet row = query.executeQuery();

                for (String label : labels) {
                    assertThat(row.findColumn(label)).isEqualTo(labels.indexOf(label) + 1);
                }
            }
        }
    }

    private static List<BigDecimal> amounts(Random random, int maxDigits) {
        return random.ints(2_000, 1, maxDigits + 1)
                .mapToObj(digits -> BigDecimal.valueOf(random.nextLong() % (long) Math.pow(10, digits), 2))
                .toList();
    }

    private void assertComputes(long seed, List<BigDecimal> amounts, String expression, UnaryOperator<BigDecimal> exact)
            throws SQLException {
        statement.execute("DELETE FROM t");
        statement.execute(amounts.stream()
                .map(BigDecimal::toString)
                .collect(Collectors.joining("), (", "INSERT INTO t(v) VALUES (", ")")));
        statement.execute("UPDATE t SET result = " + expression);

        ResultSet rows = statement.executeQuery("SELECT result FROM t ORDER BY id");
        for (BigDecimal amount : amounts) {
            rows.next();
            assertThat(rows.getDouble(1))
                    .as("seed %d: %s for %s", seed, expression, amount)
                    .isEqualTo(exact.apply(amount)
                            .setScale(2, RoundingMode.HALF_UP)
                            .doubleValue());
        }
    }
}
