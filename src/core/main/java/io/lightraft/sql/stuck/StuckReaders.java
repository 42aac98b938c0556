package io.lightraft.sql.stuck;

import io.lightraft.common.DaemonThreads;
import io.lightraft.node.api.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The readers that were taken from their users and are not closed yet. Closing waits for SQLite's current call, which
 * may run for minutes, so it happens in the background. Thread-safe.
 */
public final class StuckReaders {

    private static final Logger log = LoggerFactory.getLogger(StuckReaders.class);

    /** A reader counts as stuck when closing it takes longer than this. */
    private static final Duration CLOSE_TIME = Duration.ofMillis(500);

    /** Each stuck reader keeps a core busy. From this many on, queries that may get stuck are refused. */
    private static final int MAX_STUCK = 4;

    /** A connection that may be inside a call to SQLite. */
    public interface Reader {
        /** Closes the connection, after its current call has returned. */
        void discard();
    }

    private final Path file;
    private final Executor threads;
    /** When each reader should be closed. */
    private final Map<Reader, Deadline> closing = new HashMap<>();

    private int reported;

    public StuckReaders(Path file) {
        this.file = file;
        threads = Executors.newCachedThreadPool(DaemonThreads.named("read-" + file.getFileName()));
    }

    /** The threads for work that may get stuck. They end when they are idle. */
    Executor threads() {
        return threads;
    }

    /** Closes a reader as soon as SQLite returns. */
    public synchronized void add(Reader reader) {
        closing.put(reader, Deadline.in(CLOSE_TIME));
        threads.execute(() -> {
            reader.discard();
            closed(reader);
        });
    }

    private synchronized void closed(Reader reader) {
        closing.remove(reader);
        notifyAll();
    }

    public synchronized int count() {
        return closing.isEmpty()
                ? 0
                : (int) closing.values().stream().filter(Deadline::hasPassed).count();
    }

    boolean areTooMany() {
        return count() >= MAX_STUCK;
    }

    /** Logs the number of stuck readers if it has changed. */
    public synchronized void report() {
        int count = count();
        if (count > reported) {
            log.warn(
                    "{} stuck queries on {}: SQLite can't interrupt them, so each uses a core until it ends."
                            + " The log of slow statements names them. Restart the node to end them sooner.",
                    count,
                    file);
        } else if (count == 0 && reported > 0) {
            log.info("All stuck queries on {} have ended", file);
        }
        reported = count;
    }

    /** Waits until all readers are closed or stuck. */
    public synchronized void awaitClosed() throws InterruptedException {
        Deadline deadline = Deadline.in(CLOSE_TIME);
        while (count() < closing.size() && !deadline.hasPassed()) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline.remaining().toNanos());
        }
    }
}
