package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The times that 770c1ad6 has stored from Berlin keep their meaning, until and after their columns are declared. */
@Isolated
@SuppressWarnings("JavaUtilDate")
class EarlierTimesTests {

    private static final String OPTION = "?compatibility=postgresql-15";
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Instant INSTANT = Instant.parse("2026-06-30T22:30:00.123456789Z");
    private static final LocalDateTime WALL = LocalDateTime.ofInstant(INSTANT, BERLIN);

    private final TimeZone usual = TimeZone.getDefault();
    private OneNode node;
    private Connection connection;
    private JdbcTemplate db;

    @Entity(name = "Token")
    static class Token {
        @Id
        int id;

        LocalDateTime wall;
        Instant moment;
    }

    @BeforeEach
    void connect() throws SQLException {
        TimeZone.setDefault(TimeZone.getTimeZone(BERLIN));
        node = OneNode.shared();
        connection = node.connect(OPTION);
        db = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    @AfterEach
    void close() throws SQLException {
        TimeZone.setDefault(usual);
        connection.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"timestamp", "timestamp(0)", "timestamptz"})
    void eachJavaTypeReadsBackAsItDidAndIsFound(String type) throws Exception {
        assertKept(
                type,
                INSTANT,
                Timestamp.from(INSTANT),
                java.util.Date.from(INSTANT),
                INSTANT.atOffset(ZoneOffset.ofHours(5)),
                INSTANT.atZone(BERLIN),
                WALL,
                WALL.toLocalDate(),
                java.sql.Date.valueOf(WALL.toLocalDate()),
                Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo")));
    }

    @Test
    void datesAndTimesOfDayReadBackAsTheyDidAndAreFound() throws Exception {
        assertKept("date", WALL.toLocalDate(), java.sql.Date.valueOf(WALL.toLocalDate()));
        db.execute("DROP TABLE t");
        assertKept("time", WALL.toLocalTime(), Time.valueOf(LocalTime.NOON));
    }

    /** A Calendar stands for a Timestamp that is set and read with it. */
    private void assertKept(String type, Object... values) throws Exception {
        List<Object> then = new ArrayList<>();
        try (LastRelease release = new LastRelease();
                Connection old = release.connect(node.url + "?compatibility=postgresql");
                Statement statement = old.createStatement()) {
            statement.execute("CREATE TABLE t(id int, at " + type + ")");
            for (int id = 0; id < values.length; id++) {
                run(old, "INSERT INTO t VALUES (" + id + ", ?) RETURNING at", values[id]);
                then.add(run(old, "SELECT at FROM t WHERE at = ? AND id = " + id, values[id]));
            }
            old.commit();
        }
        db.execute("ALTER TABLE t ADD note text UNIQUE"); // a rebuild declares nothing

        for (int id = 0; id < values.length; id++) {
            // Beside an instant, a date now begins at the session's midnight.
            boolean isDay = values[id] instanceof LocalDate || values[id] instanceof java.sql.Date;
            String found = isDay && type.equals("timestamptz") ? "at::date = ?" : "at = ?";
            assertThat(run(connection, "SELECT at FROM t WHERE " + found + " AND id = " + id, values[id]))
                    .as("%s", values[id].getClass())
                    .isEqualTo(then.get(id));
            assertThat(run(connection, "INSERT INTO t(at) VALUES (?) RETURNING at", values[id]))
                    .as("a new %s", values[id].getClass())
                    .isEqualTo(then.get(id));
        }
    }

    private static Object run(Connection connection, String sql, Object value) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            if (value instanceof Calendar calendar) {
                statement.setTimestamp(1, Timestamp.from(INSTANT), calendar);
            } else {
                statement.setObject(1, value);
            }
            ResultSet row = statement.executeQuery();
            assertThat(row.next()).as("%s finds %s", sql, value.getClass()).isTrue();
            return value instanceof Calendar calendar
                    ? row.getTimestamp(1, calendar)
                    : row.getObject(1, value.getClass());
        }
    }

    /** SQLite's SQL declares nothing, as the last release did. */
    private void createTokens() throws SQLException {
        try (Connection plain = node.connect();
                Statement statement = plain.createStatement()) {
            statement.execute("""
                    CREATE TABLE Token(id INTEGER PRIMARY KEY, moment TIMESTAMP,
                      wall TIMESTAMP DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')))""");
        }
        Instant expired = Instant.now().minusSeconds(600).truncatedTo(ChronoUnit.MILLIS);
        db.update("INSERT INTO Token VALUES (1, ?, ?)", expired, LocalDateTime.ofInstant(expired, BERLIN));
    }

    @Test
    void oneAlterSaysWhatAColumnHoldsAndWritesNoRow() throws Exception {
        createTokens();
        String valid = "SELECT count(*) FROM Token WHERE wall > now() OR moment > now()";
        String rows = "SELECT rootpage FROM sqlite_schema WHERE name = 'Token'";
        assertThatThrownBy(() -> db.queryForObject(valid, Long.class))
                .rootCause()
                .isInstanceOf(SQLFeatureNotSupportedException.class)
                .hasMessageContaining("TYPE timestamptz");
        Long page = db.queryForObject(rows, Long.class);
        Instant moment =
                db.queryForObject("SELECT moment FROM Token", Timestamp.class).toInstant();
        assertThat(undeclaredColumns()).containsExactly("moment", "wall");

        db.execute("ALTER TABLE Token ALTER COLUMN wall TYPE timestamp, ALTER COLUMN moment TYPE timestamptz");

        assertThat(db.queryForObject(rows, Long.class)).isEqualTo(page);
        assertThat(undeclaredColumns()).isEmpty();
        assertThat(db.queryForObject(valid, Long.class)).isZero();
        assertThat(db.queryForMap("SELECT wall, moment FROM Token").values()).containsOnly(Timestamp.from(moment));
        assertThat(db.queryForObject("INSERT INTO Token(id) VALUES (2) RETURNING wall", Timestamp.class))
                .isCloseTo(Instant.now(), 600_000);
    }

    /** Runs the changelog's query. */
    private List<String> undeclaredColumns() throws Exception {
        String changelog = Files.readString(Path.of("docs/changelog.md"));
        int start = changelog.indexOf("SELECT t.name, c.name FROM sqlite_schema");
        return db.query(changelog.substring(start, changelog.indexOf(';', start)), (row, number) -> row.getString(2));
    }

    @Test
    void anotherProgramsAlterIsNoticedByTheNextQuery() throws Exception {
        createTokens();
        Timestamp before = db.queryForObject("SELECT wall FROM Token", Timestamp.class);

        try (LastRelease otherProgram = new LastRelease();
                Connection other = otherProgram.connect(node.url);
                Statement statement = other.createStatement()) {
            statement.execute("ALTER TABLE Token ADD CONSTRAINT \"wall fits TIMESTAMP(6)\" CHECK (wall IS wall)");
            other.commit();
        }

        assertThat(db.queryForObject("SELECT wall FROM Token", Timestamp.class))
                .isNotEqualTo(before)
                .isEqualTo(db.queryForObject("SELECT moment FROM Token", Timestamp.class));
    }

    @Test
    void hibernateReadsComparesAndSetsThemAsItDid() throws SQLException {
        createTokens();
        Configuration configuration = new Configuration()
                .addAnnotatedClass(Token.class)
                .setProperty("hibernate.connection.url", node.url + OPTION)
                .setProperty("hibernate.type.java_time_use_direct_jdbc", "true")
                .setProperty("hibernate.jdbc.time_zone", "UTC")
                .setProperty("hibernate.hbm2ddl.auto", "validate");
        String expired = "select hour(wall) from Token where wall < current_timestamp and moment < current_timestamp";
        try (SessionFactory factory = configuration.buildSessionFactory()) {
            Token token = factory.fromTransaction(session -> session.find(Token.class, 1));
            assertThat(token.wall).isEqualTo(LocalDateTime.ofInstant(token.moment, BERLIN));
            assertThat(factory.<List<Integer>>fromTransaction(session ->
                            session.createQuery(expired, Integer.class).list()))
                    .containsExactly(token.wall.getHour());

            factory.inTransaction(session -> session.createMutationQuery(
                            "update Token set wall = current_timestamp, moment = current_timestamp where wall = :wall")
                    .setParameter("wall", token.wall)
                    .executeUpdate());

            Token renewed = factory.fromTransaction(session -> session.find(Token.class, 1));
            assertThat(renewed.moment).isAfter(token.moment);
            assertThat(renewed.wall).isEqualTo(LocalDateTime.ofInstant(renewed.moment, BERLIN));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?types=sqlite", "?dates=millis", OPTION})
    void aDateKeepsItsDayUnderEveryUrl(String options) throws SQLException {
        for (String zone : List.of("America/New_York", "Asia/Tokyo")) {
            TimeZone.setDefault(TimeZone.getTimeZone(zone));
            try (Connection own = node.connect(options)) {
                JdbcTemplate people = new JdbcTemplate(new SingleConnectionDataSource(own, true));
                people.execute("DROP TABLE IF EXISTS person; CREATE TABLE person(born date)");
                people.update("INSERT INTO person VALUES ('1990-05-17')");
                for (int save = 0; save < 3; save++) {
                    Timestamp born = people.queryForObject("SELECT born FROM person", Timestamp.class);
                    assertThat(born).isEqualTo(Timestamp.valueOf("1990-05-17 00:00:00"));
                    assertThat(people.update("UPDATE person SET born = ?", born))
                            .isOne();
                }

                assertThat(people.queryForObject("SELECT born FROM person", LocalDate.class))
                        .isEqualTo("1990-05-17");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE copy AS SELECT * FROM t",
                "CREATE TEMP TABLE copy(wall timestamp, moment timestamptz); INSERT INTO copy SELECT * FROM t"
            })
    void aCopyKnowsWhatItsColumnsHold(String copying) throws SQLException {
        Timestamp time = Timestamp.from(INSTANT.truncatedTo(ChronoUnit.SECONDS));
        db.execute("CREATE TABLE t(wall timestamp, moment timestamptz)");
        db.update("INSERT INTO t VALUES (?, ?)", time, time);
        connection.setAutoCommit(false);

        db.execute(copying);

        assertThat(db.queryForMap("SELECT * FROM copy WHERE wall = moment AND wall = ?", time)
                        .values())
                .containsOnly(time);
    }

    @Test
    void aTemporaryCopyThatWouldLoseItIsRefused() throws SQLException {
        db.execute("CREATE TABLE t(wall timestamp)");
        connection.setAutoCommit(false);

        assertThatThrownBy(() -> db.execute("CREATE TEMP TABLE copy AS SELECT * FROM t"))
                .rootCause()
                .hasMessageContaining("with its columns");
    }

    @Test
    void aNewTypeConvertsRowsAndTheDefaultInTheSessionsZone() {
        db.execute(
                "CREATE TABLE t(id int, at timestamptz DEFAULT '2026-07-01 10:00:00.6'); INSERT INTO t(id) VALUES (1)");

        db.execute("ALTER TABLE t ALTER at TYPE timestamptz(0); INSERT INTO t(id) VALUES (2)");
        db.execute("ALTER TABLE t ALTER at TYPE timestamp; INSERT INTO t(id) VALUES (3)");

        assertThat(db.queryForList("SELECT at FROM t", String.class)).hasSize(3).containsOnly("2026-07-01 10:00:01");
    }
}
