package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.postgres.TimeSamples.oneOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.jdbc.OneNode;
import io.lightraft.load.source.SourceServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Stores, finds and reads times with each setter, literal and getter, in each type of column, through PostgreSQL's driver and
 * through ours. Ours may accept what PostgreSQL refuses, but must agree with all else.
 */
@Isolated
@Tag("thorough")
@SuppressWarnings("JavaUtilDate")
class TimeValuesAsOnPostgresTests {

    private static final TimeZone USUAL = TimeZone.getDefault();

    private static final List<String> TYPES =
            List.of("timestamp", "timestamptz", "timestamp(0)", "timestamptz(3)", "date", "time", "time(1)", "timetz");

    private static final List<String> CONDITIONS = List.of(
            "at = %s",
            "at < %s",
            "at >= %s",
            "%s < at",
            "at IN (%s)",
            "at <= coalesce(%s, at)",
            "(at, id) >= (%s, 0)",
            "at AT TIME ZONE 'UTC' >= %s");

    private static SourceServer server;

    private interface Setter {
        void set(PreparedStatement statement) throws SQLException;
    }

    private interface Getter {
        Object get(ResultSet row) throws SQLException;
    }

    private interface Work {
        Object on(Connection connection) throws SQLException;
    }

    /** A value as a literal, or as a parameter with its setter. */
    private record Given(String name, String sql, Setter setter) {
        Given(String name, Setter setter) {
            this(name, "?", setter);
        }

        Given(String name, String literal) {
            this(name, literal, statement -> {});
        }
    }

    /** The first difference of each kind. */
    private final Map<String, String> differences = new TreeMap<>();

    private Connection postgres;
    private Connection lightraft;
    private String situation = "";
    private int agreements;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = SourceServer.postgres(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        TimeZone.setDefault(USUAL);
        if (server != null) {
            server.stop();
        }
    }

    @ParameterizedTest
    @FieldSource("io.lightraft.jdbc.postgres.TimeSamples#ZONES")
    void eachSetterAndGetterConvertsAsInPostgresql(String zone) throws Exception {
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        String database = server.newDatabase();
        long[] seeds = Seeds.upTo(4);
        for (long seed : seeds) {
            Random random = new Random(seed * 31 + zone.hashCode());
            String stored = oneOf(random, List.of("UTC", "UTC", "%2B05:30"));
            // From its sixth run on, PostgreSQL's driver would read a statement's times in another way.
            try (OneNode node = OneNode.shared();
                    Connection theirs = DriverManager.getConnection(database + "&prepareThreshold=0");
                    Connection ours = node.connect("?compatibility=postgresql-15&zone=" + stored)) {
                postgres = theirs;
                lightraft = ours;
                String session = random.nextInt(3) == 0 ? oneOf(random, TimeSamples.ZONES) : zone;
                if (!session.equals(zone)) {
                    onBoth("SET TIME ZONE '" + session + "'");
                }
                situation = "-Dseeds=%d, session in %s, stored in %s".formatted(seed, session, stored);
                for (String type : TYPES) {
                    compare(type, random, ZoneId.of(session));
                }
            }
        }

        assertThat(differences)
                .withFailMessage(() -> String.join("\n", differences.values()))
                .isEmpty();
        assertThat(agreements).isGreaterThan(125 * seeds.length);
    }

    private void compare(String type, Random random, ZoneId session) throws SQLException {
        onBoth("DROP TABLE IF EXISTS t; CREATE TABLE t(id int, at " + type + "); DROP VIEW IF EXISTS v");
        onBoth("CREATE VIEW v AS SELECT * FROM t");
        Instant instant = TimeSamples.instant(random, session);
        TimeZone other = TimeZone.getTimeZone(oneOf(random, TimeSamples.ZONES));
        List<Given> values = values(instant, other, random);
        for (int id = 0; id < values.size(); id++) {
            Given value = values.get(id);
            String row = "(" + id + ", " + value.sql + ")";
            String insert = "INSERT INTO t VALUES " + row + " RETURNING at";
            String what = type + ", " + value.name;
            if (!same(what, instant, on -> firstColumn(on, insert, value.setter, result -> result.getString(1)))) {
                onBoth("DELETE FROM t WHERE id = " + id);
            } else {
                String condition = oneOf(random, type.startsWith("timestamp") ? CONDITIONS : CONDITIONS.subList(0, 5));
                String query = "SELECT id FROM " + oneOf(random, List.of("t", "t", "v")) + " WHERE "
                        + condition.formatted(value.sql) + " ORDER BY id";
                same(
                        what + ", " + query,
                        instant,
                        on -> firstColumn(on, query, value.setter, result -> result.getInt(1)));
            }
        }
        for (Map.Entry<String, Getter> getter : getters(other).entrySet()) {
            String query = "SELECT at FROM " + oneOf(random, List.of("t", "v")) + " ORDER BY id";
            same(type + ", " + getter.getKey(), instant, on -> firstColumn(on, query, none -> {}, getter.getValue()));
        }
        onBoth("DROP VIEW v");
    }

    private static List<Given> values(Instant instant, TimeZone other, Random random) {
        long millis = instant.toEpochMilli();
        OffsetDateTime offset = random.nextBoolean()
                ? instant.atOffset(ZoneOffset.ofHours(random.nextInt(-11, 13)))
                : OffsetDateTime.ofInstant(instant, ZoneId.systemDefault());
        // Half an hour later, a clock may show a time that the zone skips.
        LocalDateTime local =
                LocalDateTime.ofInstant(instant, ZoneId.systemDefault()).plusMinutes(30);
        LocalDateTime micros = local.truncatedTo(ChronoUnit.MICROS);
        String text = (micros.toLocalDate() + " " + micros.toLocalTime());
        Timestamp timestamp = Timestamp.from(instant);
        Calendar calendar = Calendar.getInstance(other);
        return List.of(
                new Given("setTimestamp", to -> to.setTimestamp(1, timestamp)),
                new Given("setTimestamp in " + other.getID(), to -> to.setTimestamp(1, timestamp, calendar)),
                new Given("setDate", to -> to.setDate(1, new java.sql.Date(millis))),
                new Given("setDate in " + other.getID(), to -> to.setDate(1, new java.sql.Date(millis), calendar)),
                new Given("setTime", to -> to.setTime(1, new Time(millis))),
                new Given("setTime in " + other.getID(), to -> to.setTime(1, new Time(millis), calendar)),
                new Given("Timestamp", to -> to.setObject(1, timestamp)),
                new Given("Timestamp as DATE", to -> to.setObject(1, timestamp, Types.DATE)),
                new Given("Date as TIMESTAMP", to -> to.setObject(1, new Date(millis), Types.TIMESTAMP)),
                new Given("LocalDateTime", to -> to.setObject(1, local)),
                new Given("LocalDate", to -> to.setObject(1, local.toLocalDate())),
                new Given("LocalTime", to -> to.setObject(1, local.toLocalTime())),
                new Given("OffsetDateTime", to -> to.setObject(1, offset)),
                new Given("OffsetTime", to -> to.setObject(1, offset.toOffsetTime())),
                new Given("String", to -> to.setObject(1, text, Types.OTHER)),
                new Given("String with an offset", to -> to.setObject(1, text + "-03", Types.OTHER)),
                new Given("Timestamp::timestamp", "?::timestamp", to -> to.setTimestamp(1, timestamp)),
                new Given("LocalDateTime::timestamptz", "?::timestamptz", to -> to.setObject(1, local)),
                new Given("literal", "'" + text + "'"),
                new Given("literal with an offset", "'" + text + "+05:30'"),
                new Given("literal of a date", "'" + local.toLocalDate() + "'"),
                new Given("timestamp literal", "timestamp '" + text + "+02'"),
                new Given("timestamptz literal", "timestamptz '" + text + "'"),
                new Given("date literal", "date '" + local.toLocalDate() + "'"));
    }

    private static Map<String, Getter> getters(TimeZone other) {
        Calendar calendar = Calendar.getInstance(other);
        Map<String, Getter> getters = new LinkedHashMap<>();
        getters.put("getString", row -> row.getString(1));
        getters.put("getObject", row -> row.getObject(1));
        getters.put("getTimestamp", row -> row.getTimestamp(1));
        getters.put("getDate", row -> row.getDate(1));
        getters.put("getTime", row -> row.getTime(1));
        getters.put("getTimestamp in a zone", row -> row.getTimestamp(1, calendar));
        getters.put("getDate in a zone", row -> row.getDate(1, calendar));
        getters.put("getTime in a zone", row -> row.getTime(1, calendar));
        for (Class<?> type : List.of(
                Timestamp.class,
                java.sql.Date.class,
                Time.class,
                LocalDateTime.class,
                LocalDate.class,
                LocalTime.class,
                OffsetDateTime.class,
                OffsetTime.class,
                Calendar.class)) {
            getters.put("getObject of " + type.getName(), row -> row.getObject(1, type));
        }
        return getters;
    }

    private static List<String> firstColumn(Connection connection, String sql, Setter setter, Getter getter)
            throws SQLException {
        List<String> values = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            setter.set(statement);
            for (ResultSet row = statement.executeQuery(); row.next(); ) {
                values.add(shown(getter.get(row)));
            }
        }
        return values;
    }

    private static String shown(Object value) {
        if (value instanceof Date date) {
            Instant instant =
                    date instanceof Timestamp exact ? exact.toInstant() : Instant.ofEpochMilli(date.getTime());
            return date.getClass().getSimpleName() + " " + instant;
        } else if (value instanceof OffsetTime time && time.toLocalTime().equals(LocalTime.MAX)) {
            return "24:00"; // PostgreSQL's driver loses its offset
        }
        return value instanceof Calendar calendar ? calendar.toInstant().toString() : String.valueOf(value);
    }

    /** Returns whether both have done the work with one result. */
    private boolean same(String what, Instant instant, Work work) {
        Object expected;
        try {
            expected = work.on(postgres);
        } catch (SQLException | ArrayIndexOutOfBoundsException | DateTimeException refused) {
            // Its driver throws the last two for getDate of a time, and for an OffsetDateTime of 24:00.
            return false;
        }
        Object seen;
        try {
            seen = work.on(lightraft);
        } catch (SQLException e) {
            seen = e;
        }
        if (expected.equals(seen)) {
            agreements++;
            return true;
        }
        differences.putIfAbsent(
                what.replaceFirst(", SELECT.*", ", compared"),
                "%s (%s, %s): %s".formatted(what, instant, situation, difference(expected, seen)));
        return false;
    }

    private static String difference(Object expected, Object seen) {
        if (expected instanceof List<?> theirs && seen instanceof List<?> ours && theirs.size() == ours.size()) {
            int row = 0;
            while (theirs.get(row).equals(ours.get(row))) {
                row++;
            }
            return "expected " + theirs.get(row) + " in row " + row + ", seen " + ours.get(row);
        }
        return "expected " + expected + ", seen " + seen;
    }

    private void onBoth(String sql) throws SQLException {
        for (Connection connection : List.of(postgres, lightraft)) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        }
    }
}
