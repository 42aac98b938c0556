package io.lightraft.sql.transaction.client;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.sql.transaction.protocol.TransactionFates;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a {@link ClientTransaction} needs of its node: requests to the leader, this node's own state, and time. */
public interface TransactionEnvironment {

    TransactionTime time();

    /** Returns a deadline on the clock of {@link #time}, which tests control. */
    default Deadline deadlineIn(long nanos) {
        return new Deadline(time().nanoTime() + nanos);
    }

    /** Returns the nanoseconds until a deadline on the clock of {@link #time}; 0 if it has passed. */
    default long remainingNanos(Deadline deadline) {
        return Math.max(0, deadline.nanoTime() - time().nanoTime());
    }

    TransactionFates fates();

    /** Returns the id of the leader, or null if this node knows of none. */
    @Nullable
    NodeId leader();

    /** Whether that node is still the leader in that term, as far as this node knows. */
    boolean leadsStill(NodeId host, long term);

    /**
     * Sends a request to a node and waits for the reply.
     *
     * @param timeout how long to wait for the reply
     * @param otherwise polled during the wait; supplies a reply that was found another way, or null
     * @throws IOException if no reply came in time, or another node now leads; the request may have been run
     */
    TransactionReply ask(
            NodeId host, TransactionRequest request, Duration timeout, Supplier<@Nullable TransactionReply> otherwise)
            throws IOException;

    /** Sends a request without waiting for a reply. If it is lost, the host will notice the session's silence. */
    void send(NodeId host, TransactionRequest request);

    /**
     * Waits until this node has applied an entry that is committed, or until the timeout.
     *
     * @param index at or after that entry; 0 if it is not known
     */
    void waitUntilApplied(long index, Duration timeout);

    /** Like {@link #waitUntilApplied}, but may give up once this node turns out to lag behind the leader. */
    default void waitUnlessLagging(long index, Duration timeout) {
        waitUntilApplied(index, timeout);
    }

    /** Waits until this node has applied everything now in the leader's log. Returns false on a timeout. */
    boolean catchUp(Duration timeout);
}
