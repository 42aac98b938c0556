package io.lightraft.backup.dump;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.connection.SqliteConnections;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlDumpTests {

    @Test
    void aVirtualTableComesWithItsOwnShadowTablesOnly(@TempDir Path directory) throws SQLException, IOException {
        Path file = directory.resolve("db");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            SqliteConnections.execute(connection, "CREATE VIRTUAL TABLE notes USING fts5(body)");
            SqliteConnections.execute(connection, "CREATE VIRTUAL TABLE notes_old USING fts5(body)");
        }
        ByteArrayOutputStream dump = new ByteArrayOutputStream();

        SqlDump.write(file, List.of("Notes"), dump);

        assertThat(dump.toString(UTF_8)).contains("notes_data").doesNotContain("notes_old");
    }

    @Test
    void onlyAsciiLettersOfANameMatchInEitherCase(@TempDir Path directory) throws SQLException, IOException {
        Path file = directory.resolve("db");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            SqliteConnections.execute(connection, "CREATE TABLE été(wanted)");
            SqliteConnections.execute(connection, "CREATE TABLE Été(other)");
        }
        ByteArrayOutputStream dump = new ByteArrayOutputStream();

        SqlDump.write(file, List.of("éTé"), dump);

        assertThat(dump.toString(UTF_8)).contains("wanted").doesNotContain("other");
    }
}
