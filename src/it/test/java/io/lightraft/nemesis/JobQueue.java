package io.lightraft.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.jdbc.Driver;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/**
 * Workers that claim jobs with SKIP LOCKED, and count them in a row that they lock. Now and then one vanishes with its
 * locks. No job may be committed twice, no count may be lost, and no lock may stay behind.
 */
final class JobQueue {

    private static final int JOBS = 100;
    private static final int JOBS_PER_CRASH = 25;
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    static final List<String> SCHEMA = List.of(
            "CREATE TABLE job(id INTEGER PRIMARY KEY)",
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT " + JOBS
                    + ") INSERT INTO job SELECT i FROM n",
            "CREATE TABLE job_done(job INTEGER)",
            "CREATE TABLE job_count AS SELECT 0 AS n");

    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<Throwable> surprises = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopping;

    /** Starts a worker, whose URL decides how its transactions begin. */
    void start(String url, long seed) {
        Thread thread = new Thread(() -> work(url, new Random(seed)), "worker-" + threads.size());
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private void work(String url, Random random) {
        while (!stopping) {
            try (Connection connection = new Driver().connect(url, null)) {
                workUntilCrash(connection, random);
            } catch (SQLException e) {
                if (JdbcSql.fate(e) == Sql.Fate.FAILED) {
                    surprises.add(e);
                }
            } catch (RuntimeException | AssertionError e) {
                surprises.add(e);
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private void workUntilCrash(Connection connection, Random random) throws SQLException {
        connection.setAutoCommit(false);
        Statement statement = connection.createStatement();
        while (!stopping) {
            long job = numbers(statement, "SELECT id FROM job ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED")
                    .get(0);
            statement.execute("INSERT INTO job_done VALUES(" + job + ")");
            statement.execute("UPDATE job SET id = id + " + JOBS + " WHERE id = " + job);
            long count =
                    numbers(statement, "SELECT n FROM job_count FOR UPDATE").get(0);
            statement.execute("UPDATE job_count SET n = " + (count + 1));
            if (random.nextInt(JOBS_PER_CRASH) == 0) {
                connection.abort(Runnable::run);
                return;
            }
            connection.commit();
            assertThat(acknowledged.add(job))
                    .as("job %d is committed for the first time", job)
                    .isTrue();
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private static List<Long> numbers(Statement statement, String query) throws SQLException {
        List<Long> numbers = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
        }
        return numbers;
    }

    List<Throwable> surprises() {
        return surprises;
    }

    /** Stops the workers, and checks the tables through a READ COMMITTED connection. Returns a summary for the log. */
    String finish(String url) throws InterruptedException {
        await().atMost(TIMEOUT).until(() -> !acknowledged.isEmpty());
        stopping = true;
        for (Thread thread : threads) {
            thread.join(TIMEOUT.toMillis());
            assertThat(thread.isAlive()).as("%s waits for an answer", thread).isFalse();
        }
        assertThat(surprises).isEmpty();
        await().atMost(TIMEOUT).ignoreExceptionsInstanceOf(SQLException.class).untilAsserted(() -> {
            try (Connection connection = new Driver().connect(url, null);
                    Statement statement = connection.createStatement()) {
                assertThat(numbers(statement, "SELECT id FROM job FOR UPDATE NOWAIT"))
                        .hasSize(JOBS);
                List<Long> done = numbers(statement, "SELECT job FROM job_done");
                assertThat(new HashSet<>(done)).hasSameSizeAs(done).containsAll(acknowledged);
                assertThat(numbers(statement, "SELECT n FROM job_count FOR UPDATE NOWAIT"))
                        .containsExactly((long) done.size());
            }
        });
        return "queue: " + acknowledged.size() + " jobs";
    }
}
