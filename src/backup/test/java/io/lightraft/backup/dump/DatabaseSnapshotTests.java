package io.lightraft.backup.dump;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what {@code load} reads from a database that is in use, or whose process was killed. */
class DatabaseSnapshotTests {

    private static final int ACCOUNTS = 20_000;
    private static final String FILL = "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n LIMIT "
            + ACCOUNTS + ") INSERT INTO account SELECT i, 10 FROM n";

    @TempDir
    Path directory;

    private static Connection open(Path file) throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + file);
    }

    private static void run(Connection connection, String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private static String ask(Path file, String sql) throws SQLException {
        try (Connection connection = open(file);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.getString(1);
        }
    }

    private static String snapshot(Path file, String sql) throws Exception {
        try (DatabaseSnapshot snapshot = DatabaseSnapshot.take(file)) {
            assertThat(ask(snapshot.file(), "PRAGMA integrity_check")).isEqualTo("ok");
            assertThat(snapshot.file().getParent())
                    .as("it stands alone")
                    .isDirectoryNotContaining(other -> !other.equals(snapshot.file()));
            return ask(snapshot.file(), sql);
        }
    }

    /** Copies the database's files as a killed process would leave them. */
    private Path killed(String... suffixes) throws IOException {
        Path folder = Files.createDirectories(directory.resolve("killed"));
        for (String suffix : suffixes) {
            Files.copy(Path.of(directory + "/app.db" + suffix), Path.of(folder + "/app.db" + suffix));
        }
        return folder.resolve("app.db");
    }

    private Path killedWithRowsInItsWriteAheadLog() throws Exception {
        Path file = directory.resolve("app.db");
        try (Connection connection = open(file)) {
            run(connection, "PRAGMA journal_mode = WAL", "CREATE TABLE t(a)", "PRAGMA wal_checkpoint(TRUNCATE)");
            run(connection, "INSERT INTO t VALUES(1), (2)");
            return killed("", "-wal");
        }
    }

    @Test
    void rowsInTheWriteAheadLogCome() throws Exception {
        assertThat(snapshot(killedWithRowsInItsWriteAheadLog(), "SELECT count(*) FROM t"))
                .isEqualTo("2");
    }

    @Test
    void theyComeThroughALinkAsWell() throws Exception {
        Path link = directory.resolve("link.db");
        Files.createSymbolicLink(link, killedWithRowsInItsWriteAheadLog());
        assertThat(snapshot(link, "SELECT count(*) FROM t")).isEqualTo("2");
    }

    @Test
    void theyComeWhereSqliteCanMakeNoFileBesideTheDatabase() throws Exception {
        Path file = killedWithRowsInItsWriteAheadLog();
        Files.createDirectory(Path.of(file + "-shm")); // file permissions would not stop root
        assertThat(snapshot(file, "SELECT count(*) FROM t")).isEqualTo("2");
        assertThat(Path.of(file + "-wal")).exists();
    }

    @Test
    void halfATransactionIsTakenBack() throws Exception {
        Path file = directory.resolve("app.db");
        try (Connection connection = open(file)) {
            run(connection, "CREATE TABLE account(id INTEGER PRIMARY KEY, money INT)", FILL, "PRAGMA cache_size = 5");
            run(connection, "BEGIN", "UPDATE account SET money = 0");
            Path left = killed("", "-journal");
            assertThat(snapshot(left, "SELECT sum(money) FROM account")).isEqualTo("" + ACCOUNTS * 10);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE", "WAL"})
    void besideAWriterItIsAStateThatTheDatabaseHad(String mode) throws Exception {
        Path file = directory.resolve("app.db");
        try (Connection connection = open(file)) {
            run(connection, "PRAGMA journal_mode = " + mode, "PRAGMA synchronous = OFF");
            run(connection, "CREATE TABLE account(id INTEGER PRIMARY KEY, money INT)", FILL);
            AtomicBoolean ends = new AtomicBoolean();
            Thread application = new Thread(() -> transfer(connection, ends));
            application.start();
            try {
                for (int i = 0; i < 10; i++) {
                    assertThat(snapshot(file, "SELECT sum(money) FROM account")).isEqualTo("" + ACCOUNTS * 10);
                }
            } finally {
                ends.set(true);
                application.join();
            }
        }
        assertThat(Long.valueOf(ask(file, "SELECT count(*) FROM account WHERE money <> 10")))
                .as("accounts that were written to")
                .isPositive();
    }

    private static void transfer(Connection connection, AtomicBoolean ends) {
        Random random = new Random(1);
        try {
            run(connection, "PRAGMA busy_timeout = 60000");
            while (!ends.get()) {
                int from = 1 + random.nextInt(ACCOUNTS / 2);
                int to = ACCOUNTS / 2 + 1 + random.nextInt(ACCOUNTS / 2);
                run(connection, "BEGIN IMMEDIATE", "UPDATE account SET money = money - 1 WHERE id = " + from);
                run(connection, "UPDATE account SET money = money + 1 WHERE id = " + to, "COMMIT");
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void onlyAFileThatBeginsAsSqlitesIsOne() throws Exception {
        Path text = Files.writeString(directory.resolve("app.sql"), "SQLite format 3");
        assertThat(List.of(text, directory, directory.resolve("missing"))).noneMatch(path -> {
            try {
                return DatabaseSnapshot.isDatabase(path);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }
}
