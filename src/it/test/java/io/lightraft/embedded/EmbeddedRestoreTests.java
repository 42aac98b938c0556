package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.backup.save.BackupStatus;
import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.cli.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/** Restores an application's node from its continuous backup, with the server's command. */
@Tag("thorough")
class EmbeddedRestoreTests {

    @TempDir
    Path directory;

    /** A life usually ends before it has a real copy, so a restore goes through the links to the earlier lives. */
    @Test
    void everyWriteSurvivesRepeatedLossesOfTheDisk() throws IOException {
        Path backup = Files.createDirectory(directory.resolve("backup"));
        LightraftProperties.Backup settings =
                new LightraftProperties.Backup(backup.toString(), 1, 30, null, null, null, false);
        for (int life = 0; life < 3; life++) {
            Path data = directory.resolve("data-" + life);
            if (life > 0) {
                assertThat(run("restore", backup.toString(), "--embedded", data.toString()))
                        .isZero();
            }
            try (EmbeddedNode node =
                    new EmbeddedNode(LightraftProperties.in(data).withBackup(settings), failure -> {})) {
                node.start();
                JdbcTemplate database = new JdbcTemplate(node.dataSource());
                database.execute("CREATE TABLE IF NOT EXISTS t(a)");
                assertThat(database.queryForList("SELECT a FROM t")).hasSize(life);
                database.update("INSERT INTO t VALUES(?)", life);
                ContinuousBackup saving = node.part(ContinuousBackup.class);
                BackupStatus status = await().atMost(Duration.ofMinutes(1))
                        .until(saving::status, now -> now != null && now.savedIndex() > 0);
                assertThat(status.warning()).isNull();
            }
        }

        assertThat(run("backups", backup.toString(), "--check")).isZero();
        try (Stream<Path> files = Files.walk(backup)) {
            assertThat(files.filter(file -> file.toString().endsWith("-link"))).hasSize(2);
        }
    }

    private static int run(String... arguments) {
        return Commands.run(System.out, System.err, key -> null, arguments);
    }
}
