package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays generated texts with failures, savepoints and modes on PostgreSQL and on Lightraft. Both must keep the same rows. */
@Tag("thorough")
class TransactionsAsOnPostgresTests {

    private static final int STEPS = 150;
    private static final String ABORTED = "25P02";

    private static final List<String> WORK = List.of(
            "INSERT INTO t VALUES (?, 1)",
            "INSERT INTO t VALUES (?, 2) ON CONFLICT DO NOTHING",
            "UPDATE t SET n = n - 1 WHERE id = ?",
            "UPDATE t SET n = n + 1 WHERE id > ?",
            "DELETE FROM t WHERE id = ?",
            "SELECT 1 / (? % 4)",
            "SELECT count(*) FROM t",
            "SELECT * FROM missing",
            "ALTER TABLE t ALTER n SET NOT NULL",
            "SET lock_timeout = 9000",
            "SET TIME ZONE 'Asia/Kolkata'",
            "SET TIME ZONE 'UTC'",
            "SET LOCAL TIME ZONE 'America/New_York'");

    private static final List<String> CONTROL = List.of(
            "BEGIN",
            "START TRANSACTION",
            "BEGIN WORK; SAVEPOINT s",
            "COMMIT WORK",
            "END",
            "ROLLBACK WORK",
            "ABORT",
            "ROLLBACK; BEGIN ISOLATION LEVEL SERIALIZABLE",
            "ROLLBACK; BEGIN; SET TRANSACTION READ ONLY",
            "ROLLBACK; START TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ WRITE");

    /** PostgreSQL refuses these in a text of several statements without BEGIN. */
    private static final List<String> ALONE = List.of(
            "SAVEPOINT s",
            "SAVEPOINT s",
            "ROLLBACK TO s",
            "ROLLBACK WORK TO SAVEPOINT s",
            "RELEASE s",
            "ROLLBACK AND CHAIN");

    @TempDir
    static Path directory;

    private static SourceServer server;

    private interface Step {
        void on(Connection connection) throws SQLException;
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

    static long[] seeds() {
        return Seeds.upTo(40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theSameStatementsFailAndTheSameRowsAreCommitted(long seed) throws SQLException {
        Random random = new Random(seed);
        String database = server.newDatabase();
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(database);
                Connection besidePostgres = DriverManager.getConnection(database);
                Connection lightraft = node.connect("?compatibility=postgresql-15");
                Connection besideLightraft = node.connect()) {
            for (Connection connection : List.of(postgres, lightraft)) {
                run(connection, "CREATE TABLE t(id int PRIMARY KEY, n int CHECK (n >= 0))", 0);
                connection.setAutoCommit(seed % 2 == 0);
            }
            StringBuilder log = new StringBuilder("-Dseeds=" + seed);
            boolean isAborted = false;
            for (int i = 0; i < STEPS; i++) {
                String drawn = text(random);
                // See aChainKeepsItsModesAfterAnErrorWherePostgresForgetsThem.
                String sql = isAborted && drawn.equals("ROLLBACK AND CHAIN") ? "ROLLBACK" : drawn;
                long values = random.nextLong();
                log.append('\n').append(sql);
                if (isAborted && sql.matches("(COMMIT|END).*")) { // PostgreSQL rolls back without an error
                    assertThat(outcome(lightraft, own -> run(own, sql, values)))
                            .as("%s", log)
                            .isEqualTo(ABORTED);
                    run(postgres, "COMMIT", 0);
                } else {
                    assertThat(outcome(lightraft, own -> run(own, sql, values)))
                            .as("%s", log)
                            .isEqualTo(outcome(postgres, own -> run(own, sql, values)));
                }
                isAborted =
                        outcome(postgres, own -> run(own, "SET jit = off", 0)).equals(ABORTED);
                if (!isAborted) {
                    assertThat(zone(lightraft)).as("%s", log).isEqualTo(zone(postgres));
                }
                if (!sql.contains("ALTER") && !isLocked(besidePostgres)) {
                    assertThat(rows(besideLightraft)).as("%s", log).isEqualTo(rows(besidePostgres));
                }
            }
        }
    }

    /** PostgreSQL's manual says that a chain keeps them, and it does if the error came after a savepoint. */
    @Test
    void aChainKeepsItsModesAfterAnErrorWherePostgresForgetsThem() throws SQLException {
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect("?compatibility=postgresql-15")) {
            for (Connection connection : List.of(postgres, lightraft)) {
                run(connection, "CREATE TABLE t(id int)", 0);
                run(connection, "BEGIN READ ONLY", 0);
                assertThatThrownBy(() -> run(connection, "SELECT 1 / 0", 0)).isInstanceOf(SQLException.class);
                run(connection, "ROLLBACK AND CHAIN", 0);
            }
            Step write = own -> run(own, "INSERT INTO t VALUES (1)", 0);

            assertThat(outcome(postgres, write)).isEqualTo("done");
            assertThat(outcome(lightraft, write)).isEqualTo("failed");
        }
    }

    /** After an open ALTER TABLE, PostgreSQL lets nobody read. */
    private static boolean isLocked(Connection postgres) throws SQLException {
        try (Statement statement = postgres.createStatement();
                ResultSet locks = statement.executeQuery(
                        "SELECT 1 FROM pg_locks WHERE mode = 'AccessExclusiveLock' AND relation = 't'::regclass")) {
            return locks.next();
        }
    }

    private static String text(Random random) {
        if (random.nextInt(5) == 0) {
            return ALONE.get(random.nextInt(ALONE.size()));
        }
        return Stream.generate(() -> random.nextInt(4) == 0 ? CONTROL : WORK)
                .limit(random.nextBoolean() ? 1 : 3)
                .map(choices -> choices.get(random.nextInt(choices.size())))
                .collect(Collectors.joining("; "));
    }

    private static void run(Connection connection, String sql, long seedOfValues) throws SQLException {
        Random values = new Random(seedOfValues);
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 1; i <= sql.chars().filter(c -> c == '?').count(); i++) {
                statement.setInt(i, values.nextInt(8));
            }
            statement.execute();
        }
    }

    private static String outcome(Connection connection, Step step) {
        try {
            step.on(connection);
            return "done";
        } catch (SQLException e) {
            return ABORTED.equals(e.getSQLState()) ? ABORTED : "failed";
        }
    }

    private static String zone(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW TIME ZONE")) {
            row.next();
            return row.getString(1);
        }
    }

    private static List<String> rows(Connection connection) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT id || ':' || n FROM t ORDER BY id")) {
            while (row.next()) {
                rows.add(row.getString(1));
            }
        }
        return rows;
    }

    @Test
    void eachStatementOfATextHasItsOwnValuesAndResult() throws SQLException {
        try (OneNode node = OneNode.shared();
                Connection connection = node.connect("?compatibility=postgresql-15");
                PreparedStatement text = connection.prepareStatement(
                        "CREATE TABLE t(due date); INSERT INTO t VALUES (?), (?); SELECT min(due) < ? FROM t")) {
            text.setString(1, "2026-3-2");
            text.setString(2, "2026-10-1");
            text.setString(3, "2026-4-1");

            assertThat(text.execute()).isFalse();
            assertThat(text.getMoreResults()).isFalse();
            assertThat(text.getUpdateCount()).isEqualTo(2);
            assertThat(text.getMoreResults()).isTrue();
            assertThat(text.getResultSet().next()).isTrue();
            assertThat(text.getResultSet().getObject(1)).isEqualTo(true);
            assertThatThrownBy(() -> run(connection, "SELECT ?1; SELECT ?1", 0)).isInstanceOf(SQLException.class);
        }
    }
}
