package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.changes.Change;
import io.lightraft.jdbc.changes.ChangeBatch;
import io.lightraft.jdbc.changes.ChangeReader;
import io.lightraft.jdbc.changes.Changes;
import io.lightraft.jdbc.changes.PositionLostException;
import io.lightraft.jdbc.changes.PositionMovedException;
import io.lightraft.jdbc.hrana.Backoff;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/** The thread of one {@link OnChange} method: polls, delivers, and retries what fails. */
final class ListenerLoop {

    private static final Log log = LogFactory.getLog(OnChange.class);

    /** Short, because a failure to read shows only when the wait is over. */
    private static final Duration WAIT = Duration.ofSeconds(4);

    private static final long KEEP_NAME_MILLIS = 4_000;
    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long MAX_READ_PAUSE_MILLIS = 2_000;

    /** Longer than a consumer keeps its name, so that another instance gets to try a change that fails here. */
    private static final long MAX_PAUSE_MILLIS = 30_000;

    /** Conflicts and elections cause single failures, which should not make the application look unhealthy. */
    private static final int FAILURES_UNTIL_DOWN = 3;

    final ListenerMethod method;

    private final Delivery.Target target;
    private final Changes feed;
    private final Thread thread;
    private final CountDownLatch stopping = new CountDownLatch(1);

    /** Held while the listener has a batch. A consumer must not give up its name before it is done with that. */
    private final ReentrantLock working = new ReentrantLock();

    private volatile ChangeReader reader;
    private volatile @Nullable String problem;

    /** What to deliver before the feed is polled again: the first resets, or a batch to retry. */
    private @Nullable Delivery pending;

    private int failures;

    /** Watches the tables and fixes the listener's position. */
    ListenerLoop(Delivery.Target target, Changes feed) throws SQLException {
        this.target = target;
        this.feed = feed;
        method = target.method();
        String[] tables = method.tables.toArray(String[]::new);
        feed.watch(tables);
        if (method.consumer == null) {
            reader = feed.follow(tables);
        } else if (method.beginsWithReset()) {
            reader = feed.consumerFromReset(method.consumer, tables);
        } else {
            reader = feed.consumer(method.consumer, tables);
        }
        thread = new Thread(this::run, "lightraft-changes-" + method);
        thread.setDaemon(false); // an application may consist of nothing but listeners
    }

    /** Starts the thread. The first reset comes before that, so that a cache is filled before requests arrive. */
    void start() {
        if (method.consumer == null) {
            pending = resets(method.tables.stream()
                    .filter(table -> !method.resetMethodsFor(table).isEmpty())
                    .toList());
            step();
        }
        thread.start();
        if (method.consumer != null) {
            Thread keeper = new Thread(this::keepName, "lightraft-consumer-" + method.consumer);
            keeper.setDaemon(true);
            keeper.start();
        }
    }

    private Delivery resets(List<String> tables) {
        return new Delivery(
                target,
                tables.stream()
                        .map(table -> Change.reset(table, reader.position()))
                        .toList(),
                null);
    }

    private void run() {
        while (!isStopping()) {
            pause(step());
        }
        reader.close(); // it may have been replaced since stop() closed it
    }

    /** Delivers one batch, and returns how many milliseconds to wait before the next attempt. */
    private long step() {
        Delivery delivery;
        try {
            delivery = pending != null ? pending : poll();
        } catch (SQLException | RuntimeException | Error e) {
            return isStopping() ? 0 : failed("can't read the change feed", e, MAX_READ_PAUSE_MILLIS);
        }
        int handledBefore = delivery.handled();
        working.lock();
        try {
            pending = null;
            deliver(delivery);
            succeeded();
            return 0;
        } catch (Exception | Error e) {
            if (e instanceof PositionMovedException && method.consumer != null) {
                return FIRST_PAUSE_MILLIS; // another instance has taken over
            }
            prepareRetry(delivery, handledBefore);
            return failed("failed at " + delivery.next(), e, MAX_PAUSE_MILLIS);
        } finally {
            working.unlock();
        }
    }

    private void succeeded() {
        if (problem != null) {
            log.info(method + " has recovered");
        }
        failures = 0;
        problem = null;
    }

    private void prepareRetry(Delivery delivery, int handledBefore) {
        if (delivery.handled() > handledBefore) {
            failures = 0; // this is the first failure at a later change
        }
        // A consumer reads again: a transaction that seemed to fail may have committed, or another instance's has.
        boolean readsAgain = method.consumer != null && !delivery.hasUnstored();
        pending = readsAgain ? null : delivery;
    }

    /** Runs a delivery, and stores the position that it has reached even if it fails. */
    private void deliver(Delivery delivery) throws Exception {
        try {
            delivery.store();
            delivery.run(this::isStopping);
        } catch (Exception | Error e) {
            try {
                delivery.store();
            } catch (SQLException notStored) {
                e.addSuppressed(notStored);
            }
            throw e;
        }
    }

    private Delivery poll() throws SQLException {
        try {
            ChangeBatch batch = reader.poll(WAIT);
            return new Delivery(target, batch.changes(), method.consumer == null ? null : batch);
        } catch (PositionLostException e) {
            if (method.consumer != null) {
                throw e; // until an operator removes the name, as the message says
            }
            ChangeReader lost = reader;
            reader = feed.follow(method.tables.toArray(String[]::new));
            lost.close();
            return resets(method.tables);
        }
    }

    /** Counts a failure, and returns the pause in milliseconds. Logs ever fewer while the pauses are short. */
    private long failed(String what, Throwable cause, long maxPauseMillis) {
        failures++;
        long pause = Backoff.ofMillis(FIRST_PAUSE_MILLIS, maxPauseMillis)
                .pauseAfter(failures)
                .toMillis();
        problem = failures < FAILURES_UNTIL_DOWN ? null : what + ", " + failures + " times: " + cause;
        boolean isPowerOfTwo = Integer.bitCount(failures) == 1;
        if (isPowerOfTwo || pause == MAX_PAUSE_MILLIS) {
            log.warn(method + " " + what + " (attempt " + failures + "); retrying in " + pause + " ms", cause);
        }
        return pause;
    }

    /** Keeps another instance from taking over, and repeating the work, while a batch takes long. */
    private void keepName() {
        while (thread.isAlive()) {
            try {
                thread.join(KEEP_NAME_MILLIS);
                if (working.isLocked()) {
                    reader.keepName();
                }
            } catch (SQLException e) {
                log.debug(method + " could not renew its lease on the consumer name", e);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void pause(long millis) {
        try {
            boolean unused = stopping.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            // Only a stop ends the loop. The listener may have set the flag itself.
        }
    }

    private boolean isStopping() {
        return stopping.getCount() == 0;
    }

    /** Returns why the listener is stuck, or null if it is not. */
    @Nullable
    String problem() {
        return problem;
    }

    /** Lets no further call begin. */
    void requestStop() {
        stopping.countDown();
    }

    /** Waits for the current call, and gives up the consumer's name. */
    void awaitStop() throws InterruptedException {
        working.lockInterruptibly();
        try {
            reader.close();
        } finally {
            working.unlock();
        }
        thread.join();
    }

    void interrupt() {
        thread.interrupt();
    }
}
