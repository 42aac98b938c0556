package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.util.Calendar;
import java.util.List;
import java.util.StringJoiner;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Times that are skipped or repeated, infinite, at the end of a day, or finer than SQLite's. The answers are PostgreSQL's. */
class UnusualTimesTests {

    private static final Timestamp EVENING = Timestamp.from(Instant.parse("2026-07-01T20:00:00Z"));

    private final Calendar tokyo = Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"));
    private final OneNode node = OneNode.shared();
    private Connection connection;

    @BeforeEach
    void createTable() throws SQLException {
        connection = node.connect("?compatibility=postgresql-15");
        run("SET TIME ZONE 'Europe/Berlin'");
        run("CREATE TABLE t(id int, day date, local timestamp, at timestamptz, hour time, zoned timetz)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            local < %s;                                2026-10-25T00:30Z; 1 2
            local >= %s;                               2026-10-25T00:30Z; 3
            local = %s;                                2026-10-25T00:15Z; ''
            local = %s;                                2026-10-25T01:15Z; 3
            local = %s;                                2026-03-29T01:30Z; 1
            %s < local;                                2026-03-29T01:20Z; 1 3
            local NOT BETWEEN %s AND date(local) + 1;  2026-03-29T01:20Z; 2
            (local, id) > (%s, 0);                     2026-03-29T01:20Z; 1 3
            local <= coalesce(%s, local);              2026-03-29T01:20Z; 2
            """)
    void whereTheClocksChangeAWallTimeIsComparedAsItsInstant(String condition, String instant, String ids)
            throws SQLException {
        run(
                "INSERT INTO t(id, local) VALUES (1, '2026-03-29 02:30'), (2, '2026-03-29 03:10'), (3, '2026-10-25 02:15')");
        String query = "SELECT id FROM t WHERE " + condition + " ORDER BY id";

        assertThat(rows(query.formatted("timestamptz '" + instant + "'"))).isEqualTo(ids);
        assertThat(rows(query.formatted("?"), OffsetDateTime.parse(instant))).isEqualTo(ids);
    }

    @Test
    void aSkippedTimeGivesATimeWithAZoneTheOffsetBeforeTheChange() throws SQLException {
        assertThat(rows("SELECT ('2026-03-29 02:30'::timetz)::text")).isEqualTo("02:30:00+01");
    }

    @Test
    void anInstantBesideADateInARowIsSeenInTheSessionsZone() throws SQLException {
        run("INSERT INTO t(id, day) VALUES (1, '2026-03-02'), (2, '2026-03-03')");

        assertThat(rows("SELECT id FROM t WHERE (day, id) >= (?, 0)", OffsetDateTime.parse("2026-03-01T23:30Z")))
                .isEqualTo("2");
    }

    @Test
    void aLocalTimeIsRoundedToMicrosecondsBeforeItGetsItsOffset() throws SQLException {
        LocalDateTime beforeTheRepeatedHour = LocalDateTime.parse("2026-10-25T01:59:59.999999999");

        assertThat(rows("SELECT ?::timestamptz::text", beforeTheRepeatedHour)).isEqualTo("2026-10-25 02:00:00+01");
    }

    @Test
    void aTextThatRoundsBeyondTheLastYearIsNoInstant() {
        assertThatThrownBy(
                        () -> rows("SELECT x::timestamptz FROM (SELECT '9999-12-31 23:59:59.9999999Z'::text AS x) one"))
                .hasMessageContaining("outside the years 0 to 9999");
    }

    @Test
    void aLocalTimeIsRoundedToMicrosecondsBeforeItMeetsADate() throws SQLException {
        LocalDateTime almostMidnight = LocalDateTime.parse("2024-07-01T23:59:59.999999999");

        assertThat(rows("INSERT INTO t(id, day) VALUES (1, ?) RETURNING day::text", almostMidnight))
                .isEqualTo("2024-07-02");
        assertThat(rows("SELECT id FROM t WHERE day = ?", almostMidnight)).isEqualTo("1");
        assertThat(rows("SELECT ?::date::text", almostMidnight)).isEqualTo("2024-07-02");
    }

    @Test
    void theEndOfTheDayIsTheNextMidnightAsATimestamp() throws SQLException {
        run("INSERT INTO t(id, hour, zoned) VALUES (1, '24:00', '23:59:59.9999999+03')");

        try (var statement = connection.createStatement();
                var row = statement.executeQuery("SELECT hour, zoned FROM t")) {
            row.next();
            assertThat(row.getTimestamp(1, tokyo).toInstant()).isEqualTo("1970-01-01T15:00:00Z");
            assertThat(row.getTimestamp(2, tokyo).toInstant()).isEqualTo("1970-01-01T21:00:00Z");
            assertThat(row.getTime(2))
                    .hasTime(Instant.parse("1970-01-01T21:00:00Z").toEpochMilli());
            assertThat(row.getObject(2, OffsetTime.class)).hasToString("23:59:59.999999999+03:00");
        }
    }

    @Test
    void theTimeOfADateWhoseMidnightIsSkippedIsThatOfItsTimestamp() throws SQLException {
        run("INSERT INTO t(id, day) VALUES (1, '2018-11-04')");
        Calendar brazil = Calendar.getInstance(TimeZone.getTimeZone("America/Sao_Paulo"));

        try (var statement = connection.createStatement();
                var row = statement.executeQuery("SELECT day FROM t")) {
            row.next();
            assertThat(row.getTime(1, brazil))
                    .hasTime(OffsetDateTime.parse("1970-01-01T01:00-03:00")
                            .toInstant()
                            .toEpochMilli());
        }
    }

    @Test
    void theLastHalfMicrosecondOfADayIsItsEndInATimeWithAnOffset() throws SQLException {
        String insert = "INSERT INTO t(id, zoned) VALUES (?, ?) RETURNING zoned::text";

        assertThat(rows(insert, 1, LocalTime.MAX)).startsWith("24:00:00+");
        assertThat(rows(insert, 2, OffsetTime.parse("23:59:59.9999995+03:00"))).isEqualTo("24:00:00+03");
        assertThat(rows(insert, 3, OffsetTime.parse("10:59:59.9999995+03:00"))).isEqualTo("10:59:59.999999+03");
    }

    @Test
    void anInstantIsRoundedToMicrosecondsBeforeItIsShownInTheZone() throws SQLException {
        OffsetDateTime beforeTheSkippedHour = OffsetDateTime.parse("2026-03-29T00:59:59.999999999Z");

        assertThat(rows("INSERT INTO t(id, local) VALUES (1, ?) RETURNING local::text", beforeTheSkippedHour))
                .isEqualTo("2026-03-29 03:00:00");
    }

    @Test
    void aDateIsItsMidnightInAUnionWithAParameter() throws SQLException {
        run("INSERT INTO t(id, day) VALUES (1, '2026-03-02')");

        for (Object midnight :
                List.of(LocalDateTime.parse("2026-03-02T00:00"), OffsetDateTime.parse("2026-03-01T23:00Z"))) {
            assertThat(rows("SELECT count(*) FROM (SELECT day FROM t UNION SELECT ?) days", midnight))
                    .isEqualTo("1");
            assertThat(rows("SELECT count(DISTINCT x) FROM (VALUES (date '2026-03-02'), (?)) days(x)", midnight))
                    .isEqualTo("1");
        }
    }

    @Test
    void anIndexServesWhereTheClocksChange() throws SQLException {
        run("CREATE INDEX ON t(local)");

        assertThat(rows(
                        "EXPLAIN QUERY PLAN SELECT id FROM t WHERE local > ?",
                        OffsetDateTime.parse("2026-03-29T01:20Z")))
                .contains("SEARCH t USING INDEX");
    }

    @Test
    void aParameterWithAnOffsetConvertsTheColumnBesideIt() throws SQLException {
        run("INSERT INTO t(id, local, hour) VALUES (1, '2026-01-01 00:00', '00:30')");
        OffsetDateTime summer = OffsetDateTime.parse("2026-07-01T00:00+02:00");

        assertThat(rows("SELECT coalesce(?, local) FROM t", summer)).isEqualTo("2026-07-01 00:00:00+02");
        assertThat(rows("SELECT extract(hour FROM ? - local) FROM t", summer)).isEqualTo("23");
        assertThat(rows("SELECT hour > ? FROM t", OffsetTime.parse("05:00+09:00")))
                .isEqualTo("t");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT coalesce(local, ?) FROM t", "SELECT local FROM t WHERE id = 0 UNION ALL SELECT ?"})
    void aTimestampAmongWallTimesIsReadBackAsOne(String query) throws SQLException {
        run("INSERT INTO t(id) VALUES (1)");

        assertThat(rows(query, Timestamp.valueOf("2026-07-01 10:00:00"))).isEqualTo("2026-07-01 10:00:00");
    }

    @Test
    void aDayWithoutMidnightEqualsItsFirstInstant() throws SQLException {
        run("SET TIME ZONE 'America/Santiago'; INSERT INTO t(id, day) VALUES (1, '2024-09-08')");

        assertThat(rows("SELECT id FROM t WHERE day = date_trunc('day', timestamptz '2024-09-08 12:00')"))
                .isEqualTo("1");
    }

    @Test
    void getTimeMovesASkippedTimeForward() throws SQLException {
        Calendar berlin = Calendar.getInstance(TimeZone.getTimeZone("Europe/Berlin"));
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT timestamp '2026-03-29 02:30'")) {
            assertThat(row.next()).isTrue();

            assertThat(Instant.ofEpochMilli(row.getTime(1, berlin).getTime())).isEqualTo("1970-01-01T02:30:00Z");
        }
    }

    @Test
    void anInsertFromAQueryStoresTheLocalTimeOfACalendar() throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t(local, at) SELECT ?, ?")) {
            insert.setTimestamp(1, EVENING, tokyo);
            insert.setTimestamp(2, EVENING, tokyo);
            insert.execute();
        }

        assertThat(rows("SELECT local, at FROM t")).isEqualTo("2026-07-02 05:00:00 2026-07-01 22:00:00+02");
    }

    @Test
    void theLocalTimeOfACalendarCannotPassThroughASubquery() throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT x::timestamp FROM (SELECT ? AS x) s")) {
            query.setTimestamp(1, EVENING, tokyo);

            assertThatThrownBy(query::executeQuery).hasMessageContaining("?::timestamp");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "day + 1",
                "day - interval '1 hour'",
                "day + hour",
                "day::timestamp",
                "day::timestamptz",
                "date(local)",
                "local + interval '1 month'",
                "at - id * interval '1 day'",
                "(SELECT max(at) FROM t u WHERE u.id = t.id) + interval '1 day'"
            })
    void anInfinityStaysOne(String value) throws SQLException {
        insertInfinities();

        assertThat(rows("SELECT " + value + " FROM t ORDER BY id")).isEqualTo("-infinity infinity null");
    }

    @ParameterizedTest
    @ValueSource(strings = {"local::time", "day + NULL::int", "at + NULL::int * interval '1 day'"})
    void someResultsOfAnInfinityAreNull(String value) throws SQLException {
        insertInfinities();

        assertThat(rows("SELECT " + value + " FROM t")).isEqualTo("null null null");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "day - current_date",
                "now() - at > interval '1 day'",
                "extract(year FROM local::date)",
                "date '9999-12-31' + 1",
                "date '0001-01-01' - 1000",
                "now() + interval '9000 years'"
            })
    void whatHasNoValueInTheYearsUpTo9999Fails(String value) throws SQLException {
        insertInfinities();

        assertThatThrownBy(() -> rows("SELECT " + value + " FROM t"))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("22008"));
    }

    private void insertInfinities() throws SQLException {
        run("""
                INSERT INTO t(id, day, local, at, hour) VALUES (1, '-infinity', '-infinity', '-infinity', '10:00'),
                  (2, 'infinity', 'infinity', 'infinity', '10:00'), (3, NULL, NULL, NULL, NULL)""");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            day + hour;                                     2026-03-02 00:00:00
            day + hour = '2026-03-01 24:00:00';             t
            timestamp '2026-03-01 24:00';                   2026-03-02 00:00:00
            hour::text;                                     24:00:00
            extract(hour FROM hour);                        24
            to_char(hour, 'HH24:MI:SS');                    24:00:00
            (local::time)::time(0);                         24:00:00
            local::text::timestamp;                         2026-03-01 23:59:59.999956
            local::text::timestamp(4);                      2026-03-02 00:00:00
            local::time::text::time;                        23:59:59.999956
            local::time::text::time(5);                     23:59:59.99996
            hour::text::time;                               24:00:00
            local + interval '0.0005 seconds';              2026-03-02 00:00:00.000456
            local - interval '1 second' / 3;                2026-03-01 23:59:59.666623
            at + interval '1 month' + 0.0001 * interval '1 second'; 2026-04-02 00:00:00.000056+02
            at - (local - day);                             2026-03-01 00:00:00+01
            at + make_interval(days => 1, secs => 0.00001); 2026-03-02 23:59:59.999966+01
            day + zoned;                                    2026-03-01 05:30:00.12345+01
            zoned::text;                                    10:00:00.12345+05:30
            extract(hour FROM zoned);                       10
            """)
    void theEndOfADayAndMicrosecondsAreKept(String value, String expected) throws SQLException {
        run("""
                INSERT INTO t VALUES
                  (1, '2026-03-01', '2026-03-01 23:59:59.999956', '2026-03-01 23:59:59.999956', '24:00', '10:00:00.12345+05:30')""");

        assertThat(rows("SELECT " + value + " FROM t")).isEqualTo(expected);
    }

    @Test
    void anIndexOnASumStillServes() throws SQLException {
        run("CREATE INDEX ON t((local + interval '1 day')); CREATE INDEX ON t((day + 1))");

        assertThat(rows("EXPLAIN QUERY PLAN SELECT id FROM t WHERE local + interval '1 day' = '2026-03-01'"))
                .contains("SEARCH t USING INDEX");
        assertThat(rows("EXPLAIN QUERY PLAN SELECT id FROM t WHERE day + 1 = '2026-03-01'"))
                .contains("SEARCH t USING INDEX");
    }

    @Test
    void timesWithOffsetsAreOrderedInUtcAndThenFromEastToWest() throws SQLException {
        run("INSERT INTO t(id, zoned) VALUES (1, '08:00+00'), (2, '10:00+02'), (3, '03:30-05'), (4, '00:30+14')");

        assertThat(rows("SELECT id FROM t ORDER BY zoned")).isEqualTo("4 2 1 3");
        assertThat(rows("SELECT id FROM t WHERE zoned > '09:00+01' ORDER BY id"))
                .isEqualTo("1 3");
        assertThatThrownBy(() -> rows("SELECT max(zoned) FROM t")).isInstanceOf(SQLFeatureNotSupportedException.class);
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns all cells, with spaces between them. */
    private String rows(String query, Object... values) throws SQLException {
        StringJoiner cells = new StringJoiner(" ");
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            for (ResultSet row = statement.executeQuery(); row.next(); ) {
                for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                    cells.add(row.getString(i));
                }
            }
        }
        return cells.toString();
    }
}
