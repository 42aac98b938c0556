package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** The starter's DataSource has no pool, so any number of an application's threads may wait for one row. */
@Tag("thorough")
@Timeout(300)
class ManyWaitersTests {

    /** More than the leader has slots for. */
    private static final int WAITERS = 270;

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String INCREMENT = "UPDATE counter SET n = n + 1 WHERE id = ";

    @Test
    void theHolderWritesOnASecondConnectionAndCommits(@TempDir Path directory) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(
                                BackupEndpointTests.Application.class)
                        .web(WebApplicationType.NONE)
                        .properties(
                                "spring.config.name=none",
                                "lightraft.jdbc.isolation=read-committed",
                                "lightraft.directory=" + directory)
                        .run();
                Connection holder = application.getBean(DataSource.class).getConnection();
                Statement held = holder.createStatement()) {
            JdbcTemplate jdbc = new JdbcTemplate(application.getBean(DataSource.class));
            jdbc.setQueryTimeout((int) PATIENCE.toSeconds());
            Gauge waiting = application
                    .getBean(MeterRegistry.class)
                    .get("lightraft.sql.row.lock.waiting")
                    .gauge();
            jdbc.execute("CREATE TABLE counter(id INTEGER PRIMARY KEY, n INT)");
            jdbc.update("INSERT INTO counter VALUES(1, 0), (2, 0)");
            holder.setAutoCommit(false);
            held.execute(INCREMENT + 1);
            List<Future<Integer>> waiters = new ArrayList<>();
            for (int i = 0; i < WAITERS; i++) {
                waiters.add(threads.submit(() -> jdbc.update(INCREMENT + 1)));
            }
            await().atMost(PATIENCE).until(() -> waiting.value() == WAITERS);

            jdbc.update(INCREMENT + 2);
            holder.commit();

            for (Future<Integer> waiter : waiters) {
                assertThat(waiter.get()).isOne();
            }
            assertThat(jdbc.queryForList("SELECT n FROM counter ORDER BY id", Integer.class))
                    .containsExactly(WAITERS + 1, 1);
        } finally {
            threads.shutdownNow();
        }
    }
}
