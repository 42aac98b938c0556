package io.lightraft.jdbc.postgres;

import static io.lightraft.cluster.fixture.LocalCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.jdbc.Driver;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code now()} is the start of the transaction, wherever a statement runs. */
class TransactionTimeTests {

    private final LocalCluster cluster = LocalCluster.shared();
    private int leader;

    @BeforeEach
    void createTables() throws SQLException {
        leader = cluster.awaitLeader();
        try (Connection connection = connect(leader)) {
            run(connection, """
                    CREATE TABLE offer(id int PRIMARY KEY, seen timestamptz, made timestamptz DEFAULT now(),
                      local timestamp DEFAULT now(), touched timestamp);
                    CREATE TABLE other(n int);
                    CREATE VIEW clock AS SELECT now() AS at, localtimestamp AS local;
                    INSERT INTO offer(id, seen) VALUES (1, '2020-01-01'), (2, '2020-01-01'), (3, '2020-01-01')""");
            run(connection, """
                    CREATE TRIGGER touch AFTER UPDATE OF seen ON offer BEGIN
                      UPDATE offer SET touched = now() WHERE id = NEW.id;
                    END""");
        }
    }

    @AfterEach
    void giveBack() {
        cluster.close();
    }

    private Connection connect(int node) throws SQLException {
        String url = "jdbc:lightraft://127.0.0.1:" + cluster.files.http(node) + "/?compatibility=postgresql-15";
        Connection connection = Objects.requireNonNull(new Driver().connect(url, null));
        run(connection, "SET TIME ZONE 'Asia/Kolkata'");
        return connection;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | READ COMMITTED | SELECT 1
            1 | READ COMMITTED | SELECT 1
            1 | READ COMMITTED | CREATE TABLE later(n int)
            0 | SERIALIZABLE   | SELECT 1
            1 | SERIALIZABLE   | SELECT 1
            """)
    void statementsDefaultsTriggersAndViewsSeeOneTime(int fromLeader, String isolation, String first)
            throws SQLException {
        try (Connection connection = connect((leader + fromLeader) % 3);
                Connection another = connect(leader)) {
            connection.setAutoCommit(false);
            run(connection, "SET TRANSACTION ISOLATION LEVEL " + isolation);
            run(connection, first);
            OffsetDateTime start = time(connection, "SELECT now()");
            awaitLaterClock(connection);

            assertThat(time(connection, "SELECT at FROM clock")).isEqualTo(start);
            run(connection, "UPDATE offer SET seen = now() WHERE id < 3");
            if (first.startsWith("SELECT")) {
                run(another, "INSERT INTO other VALUES (1)"); // the transaction must be put back after this
            }
            awaitLaterClock(connection);
            assertThat(time(connection, "SELECT now() FROM offer WHERE id = 3 FOR UPDATE"))
                    .isEqualTo(start);
            run(connection, "DELETE FROM offer WHERE seen < now()");
            run(connection, "INSERT INTO offer(id) VALUES (4)");
            assertThat(time(connection, "SELECT transaction_timestamp() FROM offer WHERE id = 1"))
                    .isEqualTo(start);
            assertThat(time(connection, "SELECT current_timestamp FROM offer WHERE id > 1 FOR UPDATE"))
                    .isEqualTo(start);
            assertThat(time(connection, "SELECT local::timestamptz FROM clock")).isEqualTo(start);
            connection.commit();

            assertThat(time(connection, "SELECT now()")).isAfter(start);
            for (int node = 0; node < 3; node++) {
                try (Connection reader = connect(node)) {
                    assertThat(times(reader, """
                            SELECT seen FROM offer WHERE id < 4 UNION ALL SELECT touched FROM offer WHERE id < 4
                            UNION ALL SELECT made FROM offer WHERE id = 4 UNION ALL SELECT local FROM offer WHERE id = 4""")).hasSize(6).containsOnly(start);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_SERIALIZABLE})
    void aReadOnlyTransactionSeesOneTime(int isolation) throws SQLException {
        try (Connection connection = connect((leader + 1) % 3)) {
            connection.setTransactionIsolation(isolation);
            connection.setReadOnly(true);
            connection.setAutoCommit(false);
            OffsetDateTime start = time(connection, "SELECT now()");
            soon().until(() -> time(connection, "SELECT clock_timestamp()").isAfter(start));

            assertThat(time(connection, "SELECT now()")).isEqualTo(start);
            assertThat(time(connection, "SELECT at FROM clock")).isEqualTo(start);
            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> run(connection, "DELETE FROM offer"))
                    .matches(e -> "25006".equals(e.getSQLState()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_SERIALIZABLE})
    void aWriteInAutoCommitModeHasOneTimeInTheSessionsZone(int isolation) throws SQLException {
        try (Connection connection = connect((leader + 1) % 3)) {
            connection.setTransactionIsolation(isolation);
            OffsetDateTime before = time(connection, "SELECT now()");
            soon().until(() -> time(connection, "SELECT now()").isAfter(before));

            run(connection, "INSERT INTO offer(id, seen) VALUES (4, now())");

            OffsetDateTime seen =
                    time(connection, "SELECT seen FROM offer WHERE id = 4 AND made = seen AND local = seen");
            assertThat(seen).isAfter(before);
        }
    }

    @Test
    void clockTimestampAdvancesInWrites() throws SQLException {
        try (Connection connection = connect(leader)) {
            connection.setAutoCommit(false);
            run(connection, "UPDATE offer SET seen = now()");
            awaitLaterClock(connection);

            run(connection, "UPDATE offer SET seen = clock_timestamp() WHERE id = 1");

            assertThat(times(connection, "SELECT seen FROM offer WHERE seen > now()"))
                    .hasSize(1);
        }
    }

    private static void awaitLaterClock(Connection connection) throws SQLException {
        OffsetDateTime before = time(connection, "SELECT statement_timestamp()");
        soon().pollInSameThread()
                .until(() -> time(connection, "SELECT clock_timestamp()").isAfter(before));
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static OffsetDateTime time(Connection connection, String query) throws SQLException {
        List<OffsetDateTime> times = times(connection, query);
        assertThat(times).as(query).isNotEmpty();
        return times.get(0);
    }

    private static List<OffsetDateTime> times(Connection connection, String query) throws SQLException {
        List<OffsetDateTime> times = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                times.add(row.getObject(1, OffsetDateTime.class));
            }
        }
        return times;
    }
}
