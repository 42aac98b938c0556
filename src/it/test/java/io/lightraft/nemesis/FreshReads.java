package io.lightraft.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * One client raises a number, and one at each node keeps reading it. No read may return less than was acknowledged or
 * read anywhere before it began. The readers never write, so a node that is cut off is asked for as long as its read
 * lease lasts, and afterwards.
 */
final class FreshReads {

    static final List<String> SCHEMA = List.of(
            "CREATE TABLE IF NOT EXISTS fresh(id INTEGER PRIMARY KEY, n INTEGER)",
            "INSERT OR IGNORE INTO fresh VALUES(1, 0)");

    private static final Duration WRITE_PAUSE = Duration.ofMillis(40);
    private static final Duration READ_PAUSE = Duration.ofMillis(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final AtomicLong written = new AtomicLong();
    private final AtomicLong shown = new AtomicLong();
    private final AtomicLong reads = new AtomicLong();
    private final List<Thread> threads = new ArrayList<>();
    private final List<Throwable> surprises = new CopyOnWriteArrayList<>();
    private volatile boolean stopping;

    void startWriter(Sql sql) {
        start("fresh-writer", sql, this::write, WRITE_PAUSE);
    }

    void startReader(int node, Sql sql) {
        start("fresh-reader-" + node, sql, at -> read(node, at), READ_PAUSE);
    }

    private void write(Sql sql) {
        long next = written.incrementAndGet();
        if (sql.write("UPDATE fresh SET n = max(n, " + next + ")").fate() == Sql.Fate.DONE) {
            shown.accumulateAndGet(next, Math::max);
        }
    }

    private void read(int node, Sql sql) {
        long least = shown.get();
        Sql.Reply reply = sql.read("SELECT n FROM fresh");
        if (reply.fate() == Sql.Fate.DONE) {
            long value = Long.parseLong(reply.rows().get(0).get(0));
            assertThat(value).as("a read at node %d", node).isGreaterThanOrEqualTo(least);
            shown.accumulateAndGet(value, Math::max);
            reads.incrementAndGet();
        }
    }

    private void start(String name, Sql sql, Consumer<Sql> step, Duration pause) {
        Thread thread = new Thread(() -> repeat(sql, step, pause), name);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private void repeat(Sql sql, Consumer<Sql> step, Duration pause) {
        try (sql) {
            while (!stopping) {
                step.accept(sql);
                LockSupport.parkNanos(pause.toNanos());
            }
        } catch (Throwable surprise) {
            surprises.add(surprise);
        }
    }

    List<Throwable> surprises() {
        return surprises;
    }

    /** Stops the clients, and returns a line for the log. */
    String finish() throws InterruptedException {
        stopping = true;
        for (Thread thread : threads) {
            thread.join(TIMEOUT.toMillis());
            assertThat(thread.isAlive()).as("%s waits for an answer", thread).isFalse();
        }
        return "fresh reads: " + reads + ", beside " + written + " writes";
    }
}
