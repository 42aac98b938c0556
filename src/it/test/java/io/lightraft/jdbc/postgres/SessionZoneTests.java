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
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the session's time zone means for indexes, definitions, and columns of earlier releases. */
class SessionZoneTests {

    private final OneNode node = OneNode.shared();
    private Connection connection;

    @BeforeEach
    void createTables() throws SQLException {
        try (Connection plain = node.connect("?types=sqlite");
                Statement statement = plain.createStatement()) {
            statement.execute(
                    "CREATE TABLE earlier(id INTEGER, at TIMESTAMP); CREATE VIEW shown AS SELECT at FROM earlier");
        }
        connection = node.connect("?compatibility=postgresql-15");
        run("SET TIME ZONE 'Europe/Berlin'");
        run("CREATE TABLE sale(id int, at timestamptz, local timestamp, day date)");
        run("INSERT INTO sale VALUES (1, '2026-07-01 00:30+02', '2026-07-01 00:30', '2026-07-01')");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "local > now()",
                "local < now() - interval '30 days'",
                "local BETWEEN now() - interval '1 month' AND now()",
                "local = timestamptz '2026-07-01 00:30+02'",
                "at >= current_date",
                "at >= date_trunc('month', now())",
                "at < localtimestamp - interval '1 hour'",
                "day >= now()",
                "(at AT TIME ZONE 'America/New_York')::date = '2026-06-30'"
            })
    void anIndexServes(String condition) throws SQLException {
        run("CREATE INDEX ON sale(at); CREATE INDEX ON sale(local); CREATE INDEX ON sale(day)");
        run("CREATE INDEX ON sale(((at AT TIME ZONE 'America/New_York')::date))");

        assertThat(String.join("\n", column("EXPLAIN QUERY PLAN SELECT id FROM sale WHERE " + condition, 4)))
                .contains("SEARCH sale USING INDEX");
    }

    @Test
    void defaultsAndTriggersFollowTheZoneOfTheSessionThatWrites() throws SQLException {
        run("""
                CREATE TABLE log(at timestamptz DEFAULT now(), local timestamp DEFAULT now(), day date DEFAULT current_date,
                  whole timestamp(0) DEFAULT localtimestamp, utc timestamp DEFAULT (now() AT TIME ZONE 'UTC'),
                  ends timestamptz DEFAULT now() + interval '6 months', hour time DEFAULT localtime, noted date)""");
        run("CREATE TRIGGER note AFTER INSERT ON log BEGIN UPDATE log SET noted = current_date; END");
        for (String zone : List.of("Pacific/Kiritimati", "Pacific/Pago_Pago", "Australia/Lord_Howe")) {
            run("DELETE FROM log; SET TIME ZONE '" + zone + "'");

            run("INSERT INTO log DEFAULT VALUES");

            assertThat(column("""
                    SELECT concat(local = at::timestamp, day = at::date, whole = local::timestamp(0),
                      utc = at AT TIME ZONE 'UTC', ends = at + interval '6 months', hour = at::time, noted = day)
                    FROM log""")).as(zone).containsExactly("ttttttt");
        }
    }

    @Test
    void changesOfTablesConvertInTheSessionsZone() throws SQLException {
        run("ALTER TABLE sale ADD COLUMN added timestamp DEFAULT now(), ADD COLUMN exact timestamptz DEFAULT now()");
        run("ALTER TABLE sale ALTER COLUMN local TYPE timestamptz, ALTER COLUMN at TYPE date");

        assertThat(column("SELECT concat_ws(' ', added = exact, local, at) FROM sale"))
                .containsExactly("t 2026-07-01 00:30:00+02 2026-07-01");
    }

    @Test
    void aDefaultWorksIfInstantsAreStoredWithSummerTime() throws SQLException {
        connection.close();
        connection = node.connect("?compatibility=postgresql-15&zone=Australia/Lord_Howe");
        run("CREATE TABLE log(at timestamptz DEFAULT now(), local timestamp DEFAULT now())");

        assertThat(column("INSERT INTO log DEFAULT VALUES RETURNING at = now() AND local = localtimestamp"))
                .containsExactly("t");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE INDEX ON sale((at::date))",
                "CREATE UNIQUE INDEX ON sale(date_trunc('day', at))",
                "CREATE INDEX ON sale(id) WHERE local < at",
                "ALTER TABLE sale ADD CHECK (extract(hour FROM at) < 22)",
                "CREATE TABLE t(at timestamptz, day date GENERATED ALWAYS AS (at) STORED)"
            })
    void whatDependsOnlyOnTheRowCannotUseTheZone(String definition) {
        assertThatThrownBy(() -> run(definition))
                .isInstanceOf(SQLFeatureNotSupportedException.class)
                .hasMessageContaining("AT TIME ZONE");
    }

    @Test
    void anIndexCannotCallTheFunctionOfViews() {
        assertThatThrownBy(() -> run("CREATE INDEX ON sale(session_offset(at))"))
                .hasMessageContaining("not deterministic");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 1 FROM earlier WHERE at > now()",
                "SELECT 1 FROM shown WHERE at > current_date",
                "SELECT 1 FROM earlier JOIN sale ON earlier.at = sale.local",
                "SELECT 1 FROM earlier WHERE at IN (SELECT at FROM sale)",
                "SELECT at::date FROM earlier",
                "SELECT date_trunc('day', at) FROM earlier",
                "SELECT extract(hour FROM at) FROM earlier",
                "SELECT to_char(at, 'YYYY-MM') FROM earlier",
                "SELECT at + interval '1 day' FROM earlier",
                "SELECT extract(epoch FROM now() - at) FROM earlier",
                "SELECT coalesce(at, now()) FROM earlier",
                "SELECT at AT TIME ZONE 'UTC' FROM earlier",
                "UPDATE earlier SET at = now()",
                "INSERT INTO sale(at) SELECT at FROM earlier"
            })
    void anUndeclaredColumnIsRefusedWhereItsKindMatters(String sql) throws SQLException {
        assertThatThrownBy(() -> run(sql))
                .isInstanceOf(SQLFeatureNotSupportedException.class)
                .hasMessageContainingAll(
                        "ALTER TABLE earlier ALTER COLUMN at TYPE timestamptz ",
                        "ALTER TABLE earlier ALTER COLUMN at TYPE timestamp ");

        run("SET TIME ZONE 'UTC'");
        run(sql);
    }

    @Test
    void anUndeclaredColumnWorksWhereItsKindMakesNoDifference() throws SQLException {
        run("INSERT INTO earlier VALUES (1, '2026-07-01 10:00'), (2, timestamp '2026-07-01 12:00')");

        assertThat(column("""
                SELECT extract(epoch FROM max(at + interval '1 hour') - min(at)) FROM earlier
                WHERE at > '2026-07-01' AND at >= date '2026-07-01' AND at IN (SELECT at FROM shown)""")).containsExactly("10800");
    }

    @Test
    void aParameterHasTheTypeOfTheConversionBesideIt() throws SQLException {
        run("CREATE VIEW v AS SELECT at::date AS day, at::timestamp AS local, at AT TIME ZONE 'UTC' AS utc FROM sale");
        try (PreparedStatement query = connection.prepareStatement(
                "SELECT day = ?, v.local = ?, utc = ?, at AT TIME ZONE 'UTC' = ? FROM v, (SELECT at FROM sale) s")) {
            query.setObject(1, LocalDate.of(2026, 7, 1));
            query.setObject(2, LocalDateTime.of(2026, 7, 1, 0, 30));
            query.setObject(3, LocalDateTime.of(2026, 6, 30, 22, 30));
            query.setObject(4, LocalDateTime.of(2026, 6, 30, 22, 30));
            ResultSet row = query.executeQuery();

            assertThat(row.next()).isTrue();
            assertThat(List.of(row.getBoolean(1), row.getBoolean(2), row.getBoolean(3), row.getBoolean(4)))
                    .containsOnly(true);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 1 FROM sale JOIN (SELECT local AS at FROM sale) s USING (at)",
                "SELECT 1 FROM sale NATURAL JOIN (SELECT day AS at FROM sale) s",
                "SELECT at FROM sale UNION SELECT * FROM (SELECT local FROM sale) s"
            })
    void whatCannotBeConvertedIsRefused(String query) {
        assertThatThrownBy(() -> run(query)).isInstanceOf(SQLFeatureNotSupportedException.class);
    }

    @Test
    void infinityHasNoZone() throws SQLException {
        run("UPDATE sale SET at = 'infinity', local = '-infinity'");

        assertThat(
                        column(
                                "SELECT concat_ws(' ', at, at::date, at::timestamp, local::timestamptz, date_trunc('month', at)) FROM sale"))
                .containsExactly("infinity infinity infinity -infinity infinity");
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private List<String> column(String query) throws SQLException {
        return column(query, 1);
    }

    private List<String> column(String query, int number) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                values.add(row.getString(number));
            }
        }
        return values;
    }
}
