package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A table has come from {@code org.xerial:sqlite-jdbc}, which stores times as milliseconds. */
class MillisColumnsTests extends StatementFixture {

    private static final String POSTGRESQL = "?compatibility=postgresql-15";
    private static final Instant NOW = Instant.parse("2026-07-01T10:00:00Z");

    private void create(String options, String definition) throws SQLException {
        long now = NOW.toEpochMilli();
        statement.execute(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, at " + definition + "); INSERT INTO t VALUES (0, NULL), (1, "
                        + (now - 1) + "), (2, " + now + "), (3, " + (now + 1) + "), (4, NULL)");
        connection.close();
        connection = node.connect(options);
        statement = connection.createStatement();
    }

    @ParameterizedTest
    @CsvSource({
        "'', TIMESTAMP",
        "'', DATE",
        "'', INTEGER",
        "'', ''",
        "?types=sqlite, TIMESTAMP UNIQUE",
        POSTGRESQL + ", TIMESTAMP"
    })
    void aTimeIsComparedAndStoredAsMilliseconds(String options, String definition) throws SQLException {
        create(options, definition);
        for (Object now : List.of(
                Timestamp.from(NOW),
                NOW,
                NOW.atOffset(ZoneOffset.ofHours(5)),
                LocalDateTime.ofInstant(NOW, ZoneId.systemDefault()))) {
            assertThat(run("SELECT id FROM t WHERE at < ?", now)).as("%s", now).isEqualTo("1");
            assertThat(run("SELECT id FROM t WHERE ? <= at ORDER BY id", now)).isEqualTo("2 3");
            assertThat(run("SELECT id FROM t WHERE at IN (?, ?)", now)).isEqualTo("2");
        }

        run("UPDATE t SET at = ? WHERE id = 4", NOW.plusSeconds(1));

        assertThat(firstRow("SELECT at FROM t WHERE id = 4").getTimestamp(1).toInstant())
                .isEqualTo(NOW.plusSeconds(1));
        assertThat(run("SELECT id FROM t WHERE at > ? ORDER BY id", NOW)).isEqualTo("3 4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", POSTGRESQL})
    void soIsALiteralAndATimeThatMeetsAView(String options) throws SQLException {
        statement.execute("DROP VIEW IF EXISTS v; CREATE VIEW v AS SELECT id, at AS expires FROM t");
        create(options, "TIMESTAMP");

        assertThat(query("SELECT id FROM t WHERE at < '2026-07-01 10:00:00Z'")).isEqualTo("1");
        assertThat(run("SELECT id FROM v WHERE expires < ?", NOW)).isEqualTo("1");
        statement.execute("DROP VIEW v");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TIMESTAMP", "TIMESTAMP UNIQUE"})
    void aColumnWithBothFormsIsComparedOnlyAfterTheAdvisedUpdate(String definition) throws SQLException {
        create("", definition);
        try (Connection asGiven = node.connect("?types=sqlite")) {
            asGiven.createStatement().execute("INSERT INTO t VALUES (5, '2026-01-01 00:00:00.000')");
        }

        assertThatThrownBy(() -> run("DELETE FROM t WHERE at < ?", NOW)).satisfies(refusal -> {
            assertThat(refusal).hasMessageContaining("t.at");
            statement.execute(refusal.getMessage().replaceAll(".*(UPDATE.*)\\.", "$1"));
        });

        assertThat(run("SELECT id FROM t WHERE at < ? ORDER BY id", NOW)).isEqualTo("1 5");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"at < now()", "now() > at", "at::date = '2026-07-01'", "at + interval '1 day' > '2026-07-01'"})
    void postgresqlsSqlDoesNotComputeWithThem(String condition) throws SQLException {
        create(POSTGRESQL, "TIMESTAMP");

        assertThatThrownBy(() -> statement.execute("DELETE FROM t WHERE " + condition))
                .hasMessageContaining("t.at: it holds numbers");
        assertThat(query("SELECT count(*) FROM t WHERE at IS NOT NULL")).isEqualTo("3");
    }

    @Test
    void lookingAtAColumnMakesNoTransactionConflict() throws SQLException {
        statement.execute("CREATE TABLE t(name TEXT PRIMARY KEY, at TIMESTAMP) WITHOUT ROWID");
        try (Connection other = node.connect("?begin=concurrent")) {
            other.setAutoCommit(false);
            other.createStatement().execute("INSERT INTO t VALUES ('a', NULL)");
            other.createStatement().execute("INSERT INTO t VALUES ('b', '2026-07-01')");
            run("INSERT INTO t VALUES ('c', ?)", NOW);
            other.commit();
        }
        assertThat(query("SELECT count(at) FROM t")).isEqualTo("2");
    }
}
