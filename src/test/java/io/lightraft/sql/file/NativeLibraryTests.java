package io.lightraft.sql.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryTests {

    @TempDir
    Path directory;

    /** Another test in this process may already have loaded the library. */
    @Test
    void theFirstNodeOfTheProcessSaysWhereSqliteKeepsItsTemporaryFiles() throws Exception {
        Path data = Files.createDirectory(directory.resolve("Jörg's data"));
        NativeLibrary.load(data);
        String first = temporaryFiles();
        assertThat(Path.of(first)).isAbsolute();

        NativeLibrary.load(directory);

        assertThat(temporaryFiles()).isEqualTo(first);
        assertThat(data).isEmptyDirectory();
    }

    private static String temporaryFiles() throws SQLException {
        try (Connection any = DriverManager.getConnection("jdbc:sqlite::memory:");
                ResultSet row = any.createStatement().executeQuery("PRAGMA temp_store_directory")) {
            assertThat(row.next()).isTrue();
            return row.getString(1);
        }
    }
}
