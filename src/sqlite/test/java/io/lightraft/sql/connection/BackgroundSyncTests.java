package io.lightraft.sql.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class BackgroundSyncTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    @Test
    @EnabledOnOs(OS.LINUX)
    void aGrownLogIsSyncedAndAFailureIsNeverForgotten() throws IOException {
        Path log = Files.createSymbolicLink(directory.resolve("db-wal"), Path.of("/dev/null")); // refuses fsync
        try (BackgroundSync sync = new BackgroundSync(directory.resolve("db"))) {
            sync.startIfDue(1);
            assertThat(sync.finish(TIMEOUT)).isTrue();

            sync.startIfDue(1_000);
            assertThatIOException().isThrownBy(() -> sync.finish(TIMEOUT));

            Files.delete(log);
            Files.createFile(log);
            sync.startIfDue(2_000);
            assertThatIOException().isThrownBy(() -> sync.finish(TIMEOUT));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theWaitForAStalledSyncEnds() throws Exception {
        Path log = directory.resolve("db-wal");
        assertThat(new ProcessBuilder("mkfifo", log.toString()).start().onExit().thenApply(Process::exitValue))
                .succeedsWithin(TIMEOUT)
                .isEqualTo(0);
        try (BackgroundSync sync = new BackgroundSync(directory.resolve("db"))) {
            sync.startIfDue(1_000); // blocks until the pipe has a reader

            assertThat(sync.finish(Duration.ofMillis(10))).isFalse();

            RandomAccessFile reader = new RandomAccessFile(log.toFile(), "rw"); // "r" would wait for a writer
            try (reader) {
                assertThatIOException().isThrownBy(() -> sync.finish(TIMEOUT));
            }
        }
    }

    @Test
    void aMissingLogIsNoFailureAndIsNotCreated() throws IOException {
        try (BackgroundSync sync = new BackgroundSync(directory.resolve("db"))) {
            sync.startIfDue(1_000);
            assertThat(sync.finish(TIMEOUT)).isTrue();
        }
        assertThat(directory).isEmptyDirectory();
    }
}
