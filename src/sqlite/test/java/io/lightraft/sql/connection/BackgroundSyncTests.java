package io.lightraft.sql.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class BackgroundSyncTests {

    @TempDir
    Path directory;

    @Test
    @EnabledOnOs(OS.LINUX)
    void aGrownLogIsSyncedAndAFailureIsNeverForgotten() throws IOException {
        Path log = Files.createSymbolicLink(directory.resolve("db-wal"), Path.of("/dev/null")); // refuses fsync
        try (BackgroundSync sync = new BackgroundSync(directory.resolve("db"))) {
            sync.startIfDue(1);
            sync.finish();

            sync.startIfDue(1_000);
            assertThatIOException().isThrownBy(sync::finish);

            Files.delete(log);
            Files.createFile(log);
            sync.startIfDue(2_000);
            assertThatIOException().isThrownBy(sync::finish);
        }
    }

    @Test
    void aMissingLogIsNoFailureAndIsNotCreated() throws IOException {
        try (BackgroundSync sync = new BackgroundSync(directory.resolve("db"))) {
            sync.startIfDue(1_000);
            sync.finish();
        }
        assertThat(directory).isEmptyDirectory();
    }
}
