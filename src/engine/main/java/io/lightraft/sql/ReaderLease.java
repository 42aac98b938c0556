package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.sql.watchdog.StatementWatch;
import io.lightraft.sql.watchdog.StopReason;
import java.time.Duration;

/**
 * How long a {@link ReadConnection} is lent, and why its use ended. The watchdog interrupts its statement at the
 * deadline, and the pool takes it away a little later. Thread-safe.
 */
final class ReaderLease {

    static final String TIMED_OUT = "query timeout";

    /** Why a lease is over, as the client is told. */
    record Ending(String message, boolean isTimeout) {
        Ending(String message) {
            this(message, false);
        }
    }

    private static final Ending TIMEOUT = new Ending(TIMED_OUT, true);

    private static final Ending OUT_OF_MEMORY =
            new Ending("the query was stopped because this node's memory grew too much while"
                    + " it ran. Compute fewer or shorter values at once, or raise -Xmx");

    /** How long after its end a reader is taken away, even though it is still in use. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** How long after its end a query in the background is given up. */
    private static final Duration INTERRUPT_TIME = Duration.ofMillis(200);

    /** How long a client may read nothing while others wait for its reader. */
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(10);

    private enum State {
        IDLE,
        LENT,
        TAKEN_AWAY
    }

    private final StatementWatch watch;
    private volatile Deadline deadline = Deadline.in(Duration.ZERO);
    private volatile Ending ending = TIMEOUT;
    private volatile boolean abandoned;
    private volatile State state = State.IDLE;

    ReaderLease(StatementWatch watch) {
        this.watch = watch;
        watch.limit(watchedMillis -> deadline.hasPassed());
    }

    /** Starts the lease, with the time that its statements may take. */
    synchronized void start(Duration work) {
        state = State.LENT;
        renew(work);
    }

    /** Sets how long the statements may run from now on. Returns false if the reader was taken away. */
    synchronized boolean renew(Duration work) {
        if (state != State.LENT || abandoned) {
            return false;
        }
        ending = TIMEOUT;
        deadline = Deadline.in(work);
        watch.reset();
        watch.begin(false);
        return true;
    }

    /** Waits for the session's next statement: for the given time, or less if others are waiting for a reader. */
    synchronized void markIdle(Duration idle) {
        if (abandoned) {
            ending = new Ending("its last query could not be interrupted");
        } else if (state == State.LENT) {
            watch.end();
            watch.reset();
            watch.waitForClient();
            ending = new Ending("it was idle for more than " + idle.toMillis() + " ms (transactionIdleMs)");
            deadline = Deadline.in(idle);
        }
    }

    /** Ends the lease for its user. Returns false if the reader was taken away. */
    synchronized boolean end() {
        if (state != State.LENT) {
            return false;
        }
        if (abandoned) {
            state = State.TAKEN_AWAY;
        } else {
            state = State.IDLE;
            watch.end();
        }
        return true;
    }

    /**
     * Ends the lease if its user doesn't, because the client doesn't read or SQLite ignores the interrupt.
     *
     * @param wanted whether others are waiting for a reader
     */
    synchronized boolean takeAwayIfOverdue(boolean wanted) {
        if (wanted && watch.clientMillis() > CLIENT_TIMEOUT.toMillis()) {
            interrupt("interrupted: the client did not read this result for " + CLIENT_TIMEOUT.toSeconds()
                    + " s, and other queries need its read connection");
        }
        if (state != State.LENT || !hasBeenOverFor(GRACE)) {
            return false;
        }
        state = State.TAKEN_AWAY;
        return true;
    }

    /** Interrupts the running statement. It and all further ones of the request fail with a timeout. */
    void expire() {
        interrupt(TIMEOUT);
    }

    /** Interrupts the running statement. It and all further ones of the request fail with the given reason. */
    void interrupt(String reason) {
        interrupt(new Ending(reason));
    }

    private synchronized void interrupt(Ending reason) {
        if (state == State.LENT
                && !deadline.hasPassed()) { // otherwise repeated calls would keep the reader from being taken away
            ending = reason;
            deadline = Deadline.in(Duration.ZERO);
            watch.stop(StopReason.CANCELLED);
        }
    }

    /** Is false between two users, when the pool's own BEGIN and ROLLBACK must not be interrupted. */
    boolean isOver() {
        return state != State.IDLE && (watch.stopReason() != null || deadline.hasPassed());
    }

    Ending ending() {
        return watch.stopReason() == StopReason.MEMORY ? OUT_OF_MEMORY : ending;
    }

    String whyEnded() {
        return ending().message();
    }

    /** Whether a query in the background should have ended by now. */
    boolean isInterruptIgnored() {
        return hasBeenOverFor(INTERRUPT_TIME);
    }

    private boolean hasBeenOverFor(Duration time) {
        return abandoned
                || watch.stoppedMillis() > time.toMillis()
                || System.nanoTime() - deadline.nanoTime() > time.toNanos();
    }

    /** Notes that a query was given up while it ran in the background. The connection must not be used again. */
    void abandon() {
        abandoned = true;
        watch.stop(StopReason.CANCELLED);
    }

    boolean isAbandoned() {
        return abandoned;
    }
}
