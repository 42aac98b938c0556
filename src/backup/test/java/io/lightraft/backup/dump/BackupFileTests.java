package io.lightraft.backup.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests writing a backup to a file name that already holds an older backup. */
class BackupFileTests {

    @TempDir
    Path directory;

    private Path file;
    private byte[] today;

    @BeforeEach
    void makeTodaysBackup() throws Exception {
        file = directory.resolve("copy.db");
        Path made = directory.resolve("made.db");
        try (Connection connection = open(made)) {
            run(connection, "CREATE TABLE t(a)", "INSERT INTO t VALUES('today')");
        }
        today = Files.readAllBytes(made);
        Files.delete(made);
    }

    @Test
    void namesAMissingDirectory() {
        Path missing = directory.resolve("missing");

        assertThatThrownBy(() -> BackupFile.write(new ByteArrayInputStream(today), missing.resolve("copy.db")))
                .hasMessageEndingWith("no such directory: " + missing);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aNewFileIsPrivateAndAnOldOneKeepsItsPermissions() throws IOException {
        BackupFile.write(file, out -> out.write('a'));
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));

        for (String mode : List.of("rw-------", "rw-r-----", "r--------")) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
            BackupFile.write(file, out -> out.write('b'));
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString(mode));
        }
    }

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

    private static String rows(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT group_concat(a) FROM t")) {
            return row.getString(1);
        }
    }

    private void assertHoldsToday() throws Exception {
        try (Connection connection = open(file)) {
            assertThat(rows(connection)).isEqualTo("today");
        }
        assertThat(directory).isDirectoryNotContaining(other -> !other.equals(file));
    }

    /**
     * A program that wrote to the old backup and was killed leaves a write-ahead log. The backup itself may have been
     * removed since.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOldWriteAheadLogBringsNothingBack(boolean removed) throws Exception {
        Path used = directory.resolve("used.db");
        Files.write(used, today);
        try (Connection connection = open(used)) {
            run(connection, "PRAGMA journal_mode = WAL", "UPDATE t SET a = 'yesterday'");
            Files.copy(used, file);
            Files.copy(Path.of(used + "-wal"), Path.of(file + "-wal"));
        }
        Files.delete(used);
        if (removed) {
            Files.delete(file);
        }
        BackupFile.write(new ByteArrayInputStream(today), file);
        assertHoldsToday();
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE", "WAL"})
    void whoHasTheOldOneOpenGoesOnWithTheNewRows(String mode) throws Exception {
        try (Connection reader = open(file)) {
            run(reader, "PRAGMA journal_mode = " + mode, "CREATE TABLE t(a)", "INSERT INTO t VALUES('yesterday')");
            BackupFile.write(new ByteArrayInputStream(today), file);
            assertThat(rows(reader)).isEqualTo("today");
        }
        assertHoldsToday();
    }

    @Test
    void theOldOneMayHaveHadPagesOfAnotherSize() throws Exception {
        try (Connection old = open(file)) {
            run(old, "PRAGMA page_size = 1024", "PRAGMA journal_mode = WAL", "CREATE TABLE t(a)");
        }
        BackupFile.write(new ByteArrayInputStream(today), file);
        assertHoldsToday();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a text", "SQLite format 3\0 and nothing of its kind"})
    void whatIsNoDatabaseIsReplaced(String old) throws Exception {
        Files.writeString(file, old);
        BackupFile.write(new ByteArrayInputStream(today), file);
        assertHoldsToday();
    }

    @Test
    void oneThatIsCutShortLeavesTheOldOne() throws Exception {
        BackupFile.write(new ByteArrayInputStream(today), file);
        InputStream cutShort = new FilterInputStream(new ByteArrayInputStream(new byte[5000])) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                if (count < 0) {
                    throw new IOException("closed");
                }
                return count;
            }
        };
        assertThatThrownBy(() -> BackupFile.write(cutShort, file)).hasMessage("closed");
        assertHoldsToday();
    }

    /** Two backups overlap if a nightly backup takes longer than a day. */
    @Test
    void twoAtATimeBothEndWithAWholeFile() throws Exception {
        BackupFile.write(new ByteArrayInputStream(today), file);
        InputStream slow = new FilterInputStream(new ByteArrayInputStream(today)) {
            private boolean begun;

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                if (begun) {
                    BackupFile.write(new ByteArrayInputStream(today), file);
                }
                begun = true;
                return super.read(buffer, offset, Math.min(length, today.length / 2));
            }
        };
        BackupFile.write(slow, file);
        assertHoldsToday();
    }
}
