package io.lightraft.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that increment a counter. Each request has an idempotency key and is retried on any node until it is
 * acknowledged, so the counter's final value is known.
 */
final class Counting {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(40);
    private static final Duration TIMEOUT = Duration.ofSeconds(300);

    private final List<Thread> threads = new ArrayList<>();
    private final List<Throwable> surprises = new CopyOnWriteArrayList<>();
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();
    private volatile boolean stopping;

    static List<String> schema() {
        return List.of("CREATE TABLE counter(n INTEGER NOT NULL)", "INSERT INTO counter VALUES(0)");
    }

    void start(HttpClientSql sql) {
        Thread thread = new Thread(() -> work(sql), "counting-" + threads.size());
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    List<Throwable> surprises() {
        return surprises;
    }

    /** Stops the clients. Call it after all faults have ended. */
    void finish() throws InterruptedException {
        stopping = true;
        for (Thread thread : threads) {
            thread.join(TIMEOUT.toMillis());
            assertThat(thread.isAlive()).as("%s waits for an answer", thread).isFalse();
        }
    }

    /** Asserts that the counter has the expected value, and returns a summary for the log. */
    String assertExact(Sql sql) {
        List<List<List<String>>> rows = new ArrayList<>();
        await().atMost(TIMEOUT).until(() -> {
            Sql.Reply reply = sql.read("SELECT n FROM counter");
            rows.add(reply.rows());
            return reply.fate() == Sql.Fate.DONE;
        });
        assertThat(rows.get(rows.size() - 1))
                .as("added 1 exactly so often")
                .isEqualTo(List.of(List.of(String.valueOf(done.get()))));
        return "exactly once: " + done + " writes with keys, sent " + sent + " times";
    }

    private void work(HttpClientSql sql) {
        try {
            while (!stopping) {
                Sql.Reply reply = sql.writeUntilKnown(sent::incrementAndGet, "UPDATE counter SET n = n + 1");
                if (reply.fate() != Sql.Fate.DONE || reply.changed() != 1) {
                    throw new IllegalStateException("a row is there to change: " + reply.text());
                }
                done.incrementAndGet();
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (Throwable surprise) {
            surprises.add(surprise);
        }
    }
}
