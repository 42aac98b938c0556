package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lightraft.jdbc.OneNode;
import io.lightraft.load.source.SourceServer;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A parameter that meets no column of its own type has the type of its value, as in PostgreSQL. */
@Tag("thorough")
class ParameterTypesTests {

    private static final Pattern PLAIN_PARAMETER = Pattern.compile("\\?(?!1)");

    private static OneNode node;
    private static Connection postgres;
    private static Connection lightraft;

    @BeforeAll
    static void connect(@TempDir Path directory) throws Exception {
        node = OneNode.shared();
        postgres = DriverManager.getConnection(SourceServer.postgres(directory).newDatabase());
        lightraft = node.connect("?compatibility=postgresql-15");
        for (Connection each : List.of(postgres, lightraft)) {
            try (Statement statement = each.createStatement()) {
                statement.execute("SET TIME ZONE 'Europe/Berlin'");
                statement.execute("CREATE TABLE sale(n int, cents bigint, at timestamptz, local timestamp,"
                        + " price numeric(9, 2) DEFAULT 119, total numeric DEFAULT 119, weight float8 DEFAULT 119)");
                statement.execute("INSERT INTO sale(n, cents) VALUES (100, 1999)");
            }
        }
    }

    @AfterAll
    static void close() throws SQLException {
        postgres.close();
        lightraft.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT floor(n * ?) FROM sale",
                "SELECT ceil(? * n) FROM sale",
                "SELECT floor(? / 0.05)",
                "SELECT round(?, 2)",
                "SELECT round(abs(?), 1)",
                "SELECT floor(100 * abs(?))",
                "SELECT round(coalesce(?, ?), 2)",
                "SELECT floor(100 * greatest(?, ?))",
                "SELECT floor(100 * sum(?)) FROM sale",
                "SELECT mod(?, 0.05)",
                "SELECT floor(n * coalesce(?, 1)) FROM sale",
                "SELECT floor(n * CASE WHEN n > 0 THEN ? ELSE 1 END) FROM sale",
                "SELECT floor(? * 100 / ?)",
                "SELECT count(*) FROM sale WHERE n * ? IN (115, 7, 700)",
                "SELECT (n * ?)::text FROM sale",
                "SELECT round(sum(cents) / ?, 3) FROM sale WHERE n > 0",
                "SELECT floor(10 * (sum(cents) * ? / 100)) FROM sale",
                "SELECT floor(10 * (sum(cents) / nullif(count(*) * ?, 0))) FROM sale",
                "SELECT floor(10 * (floor(n) / ?)) FROM sale",
                "SELECT floor(10 * (sum(n) / ?)) FROM sale",
                "WITH given AS (SELECT ? AS rate) SELECT floor(n * rate) FROM sale, given",
                "SELECT floor(n * rate) FROM sale, (VALUES (?)) given(rate)"
            })
    void aNumberIsComputedWithAsItsClassSays(String sql) throws SQLException {
        for (Object value : List.of(new BigDecimal("1.15"), new BigDecimal("0.07"), new BigDecimal("1.005"), 7, 7L)) {
            assertThat(new BigDecimal(answer(lightraft, sql, value)))
                    .as("with %s", value)
                    .isEqualByComparingTo(answer(postgres, sql, value));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WITH given AS (SELECT ? AS t) SELECT t::date::text FROM given",
                "SELECT t::timestamptz::text FROM (VALUES (?), (?)) given(t)",
                "SELECT (SELECT ?)::timestamp::text",
                "UPDATE sale SET at = t, local = t FROM (VALUES (?)) given(t) RETURNING at || ' ' || local",
                "UPDATE sale SET local = t, at = t FROM (SELECT ? AS t) given RETURNING at || ' ' || local"
            })
    void aTimeKeepsItsKindThroughASubquery(String sql) throws SQLException {
        for (Object value : List.of(
                OffsetDateTime.parse("2026-06-30T22:30Z"),
                LocalDateTime.parse("2026-07-01T00:30"),
                LocalDate.parse("2026-07-01"))) {
            assertThat(answer(lightraft, sql, value)).as("with %s", value).isEqualTo(answer(postgres, sql, value));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT concat('x', ?)",
                "SELECT concat_ws('-', ?, ?)",
                "SELECT format('<%s>', ?)",
                "SELECT 'x'::text || ?",
                "SELECT ?::text",
                "SELECT CAST(? AS varchar(40))"
            })
    void aValueIsSpelledInATextAsItsClassSays(String sql) throws SQLException {
        for (Object value : List.of(
                true,
                7,
                5.0,
                0.1f,
                new BigDecimal("1.50"),
                new byte[] {1, -1},
                OffsetDateTime.parse("2026-06-30T22:30Z"),
                LocalDateTime.parse("2026-07-01T00:30"),
                LocalDate.parse("2026-07-01"))) {
            assertThat(answer(lightraft, sql, value)).as("with %s", value).isEqualTo(answer(postgres, sql, value));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            varchar(2) | abc
            char(2)    | abc
            char       | 12
            xml        | <a/>
            bytea      | ab
            bytea      | \\x01ff
            real       | 0.5""")
    void aCastOfATextMeansTheSameInBothSpellings(String type, String value) throws SQLException {
        for (String sql : List.of("SELECT CAST(? AS " + type + ")", "SELECT ?::" + type)) {
            assertThat(answer(lightraft, sql, value)).as(sql).isEqualTo(answer(postgres, sql, value));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timestamp   | ''
            timestamp   | 2026-12
            timestamptz | 2026
            time        | 10
            timetz      | ''
            date        | 2026-12
            int[]       | abc
            text[]      | ''
            uuid        | abc""")
    void aTextThatIsNoValueOfATypeIsNotCastToIt(String type, String value) {
        for (String sql : List.of("SELECT CAST(? AS " + type + ")", "SELECT ?::" + type)) {
            SQLException expected = assertThrows(SQLException.class, () -> answer(postgres, sql, value));
            SQLException actual = assertThrows(SQLException.class, () -> answer(lightraft, sql, value), sql);

            assertThat(actual.getSQLState()).as(sql).isEqualTo(expected.getSQLState());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bytea        | \\x01ff
            jsonb        | {"b":1,"a":2}
            uuid         | 123E4567-E89B-42D3-A456-426614174000
            int[]        | {1,2}
            timestamp(0) | 2026-07-01T10:00:00.6
            timestamp    | infinity""")
    void aNumberedParameterWithOneUseIsCastLikeAPlainOne(String type, String value) throws SQLException {
        assertThat(answer(lightraft, "SELECT ?1::" + type, value))
                .isEqualTo(answer(postgres, "SELECT ?::" + type, value));
    }

    @Test
    void aPatternOfSubstringIsNeverTakenForAPosition() throws SQLException {
        String digit = "SELECT substring('a1b2c' FROM '2')";
        assertThat(answer(lightraft, digit + " || ?", "")).isEqualTo(answer(postgres, digit + " || ?", ""));

        for (String rest : List.of("FROM n::text", "FROM n::text FOR 2", "FROM 1 FOR n::text", ", lower(?)")) {
            assertThatThrownBy(() -> answer(lightraft, "SELECT substring('a100' " + rest + "), ? FROM sale", "a"))
                    .hasMessageContaining("regexp_substr");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT substring('a1b2c' FROM ?)",
                "SELECT substring('a1b2c', ?)",
                "SELECT substring('a1b2c', 1, ?)",
                "SELECT substring('a1b2c' FROM coalesce(?, ?))",
                "SELECT substring('a1b2c', coalesce(?, NULL))",
                "SELECT substring('a1b2c' FROM CASE WHEN n > 0 THEN ? END) FROM sale",
                "SELECT substring('a1b2c' FROM (SELECT ?))",
                "SELECT substring('a1b2c' FROM given) FROM (SELECT ? AS given) one"
            })
    void aParameterIsAPositionOfSubstringUnlessItIsAString(String sql) throws SQLException {
        assertThat(answer(lightraft, sql, 2)).isEqualTo(answer(postgres, sql, 2));

        for (String pattern : List.of("[0-9]", "2")) {
            assertThatThrownBy(() -> answer(lightraft, sql, pattern)).hasMessageContaining("regexp_substr");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT n + ? FROM sale",
                "SELECT ? - 1",
                "SELECT ? * ?",
                "SELECT ? + ?",
                "SELECT n % ? FROM sale",
                "SELECT -?",
                "SELECT n + coalesce(?, ?) FROM sale",
                "SELECT n * CASE WHEN ? <> '' THEN ? END FROM sale",
                "SELECT n + (SELECT ?) FROM sale",
                "SELECT max(?) + 1",
                "SELECT first_value(?) OVER () + 1",
                "SELECT date '2026-03-01' + ?",
                "SELECT date '2026-03-01' - ?",
                "SELECT date '2026-03-01' + make_interval(days => ?)",
                "SELECT date '2026-03-01' + make_interval(0, ?)",
                "SELECT max(i) FROM generate_series(0, ?) i",
                "SELECT max(i) FROM generate_series(?, 3) i",
                "SELECT CAST((SELECT ?) AS int)",
                "SELECT CAST(coalesce(?, NULL) AS numeric)",
                "SELECT cot(?)",
                "SELECT abs(?)",
                "SELECT left('a1b2c', ?)",
                "SELECT substring('a1b2c' FROM ? + 1)",
                "SELECT date '2026-03-01' + ? * interval '1 day'"
            })
    void aStringThatIsComputedWithMustSpellANumber(String sql) throws SQLException {
        assertThat(answer(lightraft, sql, "2")).isNotNull();

        assertThatThrownBy(() -> answer(postgres, sql, "abc")).isInstanceOf(SQLException.class);
        assertThatThrownBy(() -> answer(lightraft, sql, "abc")).hasMessageContaining("abc");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(*) FROM sale WHERE ?",
                "SELECT count(*) FROM sale WHERE n > 0 AND (SELECT ?)",
                "SELECT CASE WHEN ? THEN 1 ELSE 0 END",
                "SELECT NOT ?",
                "SELECT bool_or(?)",
                "SELECT count(*) FILTER (WHERE ?) FROM sale",
                "SELECT ? IS TRUE",
                "SELECT (n > 7) = ? FROM sale"
            })
    void aStringThatMeetsABooleanIsReadAsOne(String sql) throws SQLException {
        assertThat(answer(lightraft, sql, "true")).isEqualTo(answer(postgres, sql, true));

        assertThatThrownBy(() -> answer(lightraft, sql, "abc")).hasMessageContaining("abc");
    }

    /** SQLite sorts a text after all numbers, unless it is compared with a column. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(*) * 200 > ? FROM sale",
                "SELECT n + 0 = ? FROM sale",
                "SELECT 100 = ?",
                "SELECT price * 2 > ? FROM sale",
                "SELECT weight * 2 > ? FROM sale",
                "SELECT n + 0 IN (?, 7) FROM sale",
                "SELECT n + 1 BETWEEN ? AND 200 FROM sale",
                "SELECT n + 0 = (SELECT ?) FROM sale",
                "SELECT count(*) FROM (SELECT n + 0 AS m FROM sale) s WHERE m = ?",
                "SELECT count(*) FROM (SELECT 100 AS m) s WHERE m = ?",
                "SELECT greatest(cents, ?) FROM sale",
                "SELECT coalesce(?, n) = 100 FROM sale",
                "SELECT nullif(n, ?) FROM sale",
                "SELECT CASE n + 0 WHEN ? THEN 1 END FROM sale",
                "SELECT count(*) FROM (SELECT n FROM sale UNION SELECT ?) s",
                "SELECT max(n) + 1 FROM (SELECT n FROM sale UNION SELECT ?) s"
            })
    void aStringThatMeetsANumberIsReadAsOne(String sql) throws SQLException {
        assertThat(answer(lightraft, sql, "100")).isEqualTo(answer(postgres, sql, 100));

        assertThatThrownBy(() -> answer(lightraft, sql, "abc")).hasMessageContaining("abc");
    }

    /** Such a column may be used as a text too, so its value can't be converted. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT x, x = n + 0 FROM sale, (SELECT ? AS x) s",
                "SELECT x + 1 FROM (SELECT ? AS x) s",
                "SELECT 1 + (SELECT x FROM (SELECT ? AS x) s)",
                "WITH s(x) AS (VALUES (?), (?)) SELECT sum(x) FROM s",
                "WITH RECURSIVE s(x, i) AS (SELECT ?, 1 UNION ALL SELECT x * 2, i + 1 FROM s WHERE i < 3) SELECT max(x) FROM s"
            })
    void aStringInASubquerysColumnIsNoNumber(String sql) throws SQLException {
        assertThat(answer(lightraft, sql, 7)).isEqualTo(answer(postgres, sql, 7));

        assertThatThrownBy(() -> answer(postgres, sql, "007")).isInstanceOf(SQLException.class);
        assertThatThrownBy(() -> answer(lightraft, sql, "007")).hasMessageContaining("Cast it in the subquery");
    }

    @Test
    void aParameterWithSeveralUsesIsNotCastToBytes() {
        assertThatThrownBy(() -> answer(lightraft, "SELECT ?1::bytea, ?1", "ab"))
                .hasMessageContaining("used more than once");
    }

    @Test
    void aFloatThatIsCastToADecimalGainsNoDigits() throws SQLException {
        assertThat(answer(lightraft, "SELECT ?::numeric", 0.1f)).isEqualTo(answer(postgres, "SELECT ?::numeric", 0.1f));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "?",
                "coalesce(?, total)",
                "least(?, 5)",
                "CASE WHEN n > 0 THEN ? ELSE total END",
                "(SELECT ?)",
                "given.x FROM (VALUES (?)) given(x)"
            })
    void aFloatGainsNoDigitsOnItsWayToADecimalColumn(String source) throws SQLException {
        String sql = "UPDATE sale SET total = " + source + " RETURNING total";

        assertThat(answer(lightraft, sql, 0.1f)).isEqualTo(answer(postgres, sql, 0.1f));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT CAST(? AS bytea)", "SELECT ?::bytea", "SELECT CAST(? AS bytea) = ?"})
    void bytesSurviveTheirCast(String sql) throws SQLException {
        byte[] value = {1, -1};

        assertThat(answer(lightraft, sql, value)).isEqualTo(answer(postgres, sql, value));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT ? AS x UNION SELECT 10 ORDER BY x",
                "SELECT x FROM (VALUES (10), (?)) given(x) ORDER BY x",
                "SELECT min(x) FROM (SELECT ? AS x UNION ALL SELECT n FROM sale) given",
                "SELECT count(DISTINCT x) FROM (VALUES (9.5), (?)) given(x)",
                "SELECT ?",
                "SELECT json_build_array(?)"
            })
    void aDecimalWithoutAColumnIsANumber(String sql) throws SQLException {
        BigDecimal value = new BigDecimal("9.50");

        assertThat(answer(lightraft, sql, value)).isEqualTo(answer(postgres, sql, value));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "coalesce(nullif(?, 0), #)",
                "greatest(#, ?)",
                "(SELECT greatest(x, #) FROM (VALUES (?), (?)) given(x) LIMIT 1)",
                "(SELECT max(x) FROM (SELECT ? AS x UNION SELECT #) given)"
            })
    void aDecimalIsANumberOnItsWayToAColumn(String expression) throws SQLException {
        for (String column : List.of("price", "total", "weight", "cents")) {
            String sql = "UPDATE sale SET # = %s RETURNING #::int"
                    .formatted(expression)
                    .replace("#", column);
            BigDecimal value = new BigDecimal("0.00");

            assertThat(answer(lightraft, sql, value)).as(sql).isEqualTo(answer(postgres, sql, value));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT ?", "SELECT '{\"paid\": true}'::jsonb ->> 'paid' = ?::text"})
    void aBooleanIsNoNumber(String sql) throws SQLException {
        assertThat(answer(lightraft, sql, true)).isEqualTo(answer(postgres, sql, true));
    }

    /** Gives all parameters the same value. */
    private static String answer(Connection connection, String sql, Object value) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 1;
                    i <= Math.max(1, PLAIN_PARAMETER.matcher(sql).results().count());
                    i++) {
                statement.setObject(i, value);
            }
            try (ResultSet rows = statement.executeQuery()) {
                rows.next();
                return rows.getString(1);
            }
        }
    }
}
