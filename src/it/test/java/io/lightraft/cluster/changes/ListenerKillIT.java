package io.lightraft.cluster.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.ChildJvm;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.jdbc.Driver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A named {@code @Transactional} listener has exactly one effect per change, whatever happens to its instances. */
@Tag("thorough")
class ListenerKillIT {

    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();
    private JdbcTemplate db;

    @AfterEach
    void killAll() {
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void instancesAreFrozenAndKilledInsideTheirTransactions() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 20_000)) {
            cluster.startAll();
            cluster.awaitLeader();
            String url = cluster.files.jdbcUrl();
            new Driver(); // loading the class registers it
            db = new JdbcTemplate(new DriverManagerDataSource(url + "?once=true"));
            db.execute("CREATE TABLE orders(id INTEGER PRIMARY KEY, pauses);"
                    + " CREATE TABLE effects(id INTEGER PRIMARY KEY, position, cause, process)");
            // A concurrent transaction outlives a freeze, so only the position check can stop its COMMIT.
            Process a = start(url + "?begin=concurrent", "a");
            order(null);
            awaitEffects();
            Process b = start(url, "b");

            order("a");
            awaitOutput("a", "paused");
            signal(a, "STOP");
            awaitEffects(); // b takes over when a's claim has expired
            signal(a, "CONT");
            a.getOutputStream().write('\n');
            a.getOutputStream().flush();

            order("b");
            awaitOutput("b", "paused");
            b.destroyForcibly().waitFor();
            order(null);
            cluster.stop(cluster.awaitLeader()); // a new leader knows no claims, so a need not wait for b's
            order(null);
            awaitEffects();

            assertThat(db.queryForList("SELECT cause FROM effects ORDER BY id", Long.class))
                    .isEqualTo(db.queryForList("SELECT id FROM orders ORDER BY id", Long.class));
            assertThat(db.queryForList(
                            "SELECT process FROM effects JOIN orders o ON o.id = cause"
                                    + " WHERE pauses NOT NULL ORDER BY cause",
                            String.class))
                    .containsExactly("b", "a");
        }
    }

    private Process start(String url, String name) throws IOException {
        Process process = new ProcessBuilder(ChildJvm.java(
                        "-cp", System.getProperty("java.class.path"), ListenerApplication.class.getName(), url, name))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name).toFile())
                .start();
        processes.add(process);
        awaitOutput(name, "started");
        return process;
    }

    /** Inserts three orders in one transaction, so that a pause at the second is in the middle of a batch. */
    private void order(String pauses) {
        db.update("INSERT INTO orders(pauses) VALUES(NULL), (?), (NULL)", pauses);
    }

    private void awaitEffects() {
        await().atMost(LocalCluster.TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(db.queryForList(
                                "SELECT id FROM orders WHERE id NOT IN (SELECT cause FROM effects)", Long.class))
                        .isEmpty());
    }

    private void awaitOutput(String name, String line) {
        await().atMost(LocalCluster.TIMEOUT)
                .untilAsserted(() ->
                        assertThat(Files.readAllLines(directory.resolve(name))).contains(line));
    }

    private static void signal(Process process, String name) throws Exception {
        assertThat(new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                        .start()
                        .waitFor())
                .isZero();
    }
}
