package io.lightraft.sql.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the syncs of a background checkpoint leave of the file's locks and handles. */
@EnabledOnOs(OS.LINUX)
class BackgroundCheckpointTests {

    @TempDir
    Path directory;

    private Path file;
    private SqliteStateMachine machine;

    @BeforeEach
    void checkpointALargeWrite() throws IOException {
        file = directory.toRealPath().resolve("db");
        machine = SqliteStateMachine.open(file, Log.ROOMY);
        Log.run(machine, "CREATE TABLE t(a)", "INSERT INTO t SELECT zeroblob(30000000) FROM (VALUES(1), (2), (3))");
        machine.afterResults();
        await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(machine::makeDurable);
    }

    @AfterEach
    void close() {
        if (machine != null) {
            machine.close();
        }
    }

    @Test
    void otherProgramsStillSeeThatTheFileIsInUse() throws IOException {
        String inode = ":" + Files.getAttribute(file, "unix:ino") + " ";

        assertThat(Files.readAllLines(Path.of("/proc/locks"))).anyMatch(lock -> lock.contains(inode));
    }

    @Tag("thorough")
    @Test
    void aReplacedOrClosedFileIsNotKeptOpen() throws IOException {
        Path copy = directory.resolve("copy");
        machine.copyTo(copy);

        machine.replaceWith(copy);
        assertThat(openFiles()).contains(file.toString()).doesNotContain(file + " (deleted)");

        machine.close();
        machine = null;
        assertThat(openFiles()).doesNotContain(file.toString());
    }

    private static List<String> openFiles() throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> handles = Files.list(Path.of("/proc/self/fd"))) {
            for (Path handle : handles.toList()) {
                try {
                    names.add(Files.readSymbolicLink(handle).toString());
                } catch (NoSuchFileException e) {
                    // Another thread has closed it.
                }
            }
        }
        return names;
    }
}
