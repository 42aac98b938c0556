package io.lightraft.sql.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryTests {

    @TempDir
    Path directory;

    /** Runs in a separate process: in that of the tests, another test may have been the first. */
    public static void main(String[] dataDirectories) throws SQLException {
        for (String data : dataDirectories) {
            NativeLibrary.load(Path.of(data));
            System.out.writeBytes((temporaryFiles() + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    @Tag("thorough")
    void theFirstNodeOfTheProcessSaysWhereSqliteKeepsItsTemporaryFiles() throws IOException {
        Path first = Files.createDirectory(directory.resolve("Jörg's data"));
        Path second = Files.createDirectory(directory.resolve("other data"));

        Process process = new ProcessBuilder(ChildJvm.java(
                        "-cp",
                        System.getProperty("java.class.path"),
                        NativeLibraryTests.class.getName(),
                        first.toString(),
                        second.toString()))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(output.lines()).containsExactly(first.toString(), first.toString());
        assertThat(first).isEmptyDirectory();
    }

    private static String temporaryFiles() throws SQLException {
        try (Connection any = DriverManager.getConnection("jdbc:sqlite::memory:");
                ResultSet row = any.createStatement().executeQuery("PRAGMA temp_store_directory")) {
            assertThat(row.next()).isTrue();
            return row.getString(1);
        }
    }
}
