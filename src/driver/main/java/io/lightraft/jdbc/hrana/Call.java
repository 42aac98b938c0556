package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A running statement, with its deadline. Another thread may cancel it. That closes the connection, so the node ends
 * the statement. A connection is closed only while it works on this call, never after it has moved on to the next.
 */
public final class Call {

    private static final long GRACE_MILLIS = 500;
    private static final long OUTCOME_GRACE_MILLIS = 5_000;

    private static final Closeable NOTHING = () -> {};
    private static final Closeable CANCELLED = () -> {};

    private final Deadline ofCall;
    private volatile Deadline deadline;
    private volatile long lockTimeoutMillis;
    private final AtomicReference<Closeable> connection = new AtomicReference<>(NOTHING);

    /** Held while a connection is being closed, so that no other call starts on it meanwhile. */
    private final ReentrantLock cancelling = new ReentrantLock();

    public Call(Deadline deadline) {
        ofCall = deadline;
        this.deadline = deadline;
    }

    /** Gives the statements that follow a deadline of their own, and a limit on their waits for locks; 0 for none. */
    public void limit(Deadline ofStatements, long lockMillis) {
        deadline = ofCall.or(ofStatements);
        lockTimeoutMillis = lockMillis;
    }

    public long lockTimeoutMillis() {
        return lockTimeoutMillis;
    }

    public Deadline deadline() {
        return deadline;
    }

    /** Returns a deadline a little after the node's. If the node reports the timeout itself, the stream survives. */
    public Deadline answerDeadline() {
        return deadline.plus(GRACE_MILLIS);
    }

    /** Returns how long to wait for a write at a node that is at work. Only the node can say that nothing was done. */
    public Deadline outcomeDeadline() {
        return deadline.plus(OUTCOME_GRACE_MILLIS);
    }

    /** Cancels the request that is running, if any, and all later ones of this call. May be called from any thread. */
    public void cancel() {
        cancelling.lock();
        try {
            connection.getAndSet(CANCELLED).close();
        } catch (IOException e) {
            // The thread that reads from the connection will notice.
        } finally {
            cancelling.unlock();
        }
    }

    public boolean isCancelled() {
        return connection.get() == CANCELLED;
    }

    /** Records which connection works on this call from now on. Throws if the call is already cancelled. */
    public void runsOn(Closeable newConnection) throws NodeException {
        if (connection.getAndUpdate(now -> now == CANCELLED ? now : newConnection) == CANCELLED) {
            throw new NodeException(Reason.CANCELLED, "cancelled", null);
        }
    }

    /** Records that the answer is complete. Cancelling leaves the connection open, until {@link #runsOn} follows. */
    public void markAnswered() {
        cancelling.lock();
        try {
            connection.getAndUpdate(now -> now == CANCELLED ? now : NOTHING);
        } finally {
            cancelling.unlock();
        }
    }

    /** Explains why a request that was sent got no answer: it was cancelled, it timed out, or the connection broke. */
    public NodeException failure(IOException e) {
        if (e instanceof NodeException known) {
            return known;
        } else if (isCancelled()) {
            return new NodeException(Reason.CANCELLED, "cancelled", e);
        } else if (deadline.hasPassed()) {
            return new NodeException(Reason.TIMED_OUT, "timed out waiting for the response" + deadline.blame(), e);
        }
        return new NodeException(Reason.BROKEN, "no response from the node: " + e.getMessage(), e);
    }
}
