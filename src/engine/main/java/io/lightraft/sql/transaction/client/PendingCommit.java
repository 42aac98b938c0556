package io.lightraft.sql.transaction.client;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.transaction.protocol.TransactionFates;
import io.lightraft.sql.transaction.protocol.TransactionFates.CommitFate;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One COMMIT, at the session's node. It is sent again and again, until the node where the transaction runs or this
 * node's own state shows its outcome; see {@link ClientTransaction#commit}. Used by one thread.
 */
final class PendingCommit {

    /** How long to wait for each answer from a leader that is still committing after the deadline. */
    private static final long ANSWER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** How long a leader that is committing may leave questions unanswered, as a large COMMIT keeps it busy. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The time reserved for an answer to arrive before the deadline is a tenth of the timeout, but at most this. */
    private static final long MAX_DELIVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** How long an interrupted thread keeps trying to learn the outcome. */
    private static final long INTERRUPTED_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final TransactionEnvironment environment;
    private final NodeId host;
    private final long term;
    private final TransactionRequest request;
    private final IdempotencyKey key;
    private final boolean toleratesLag;

    /** The log's clock before the COMMIT was first sent. */
    private final long sinceMillis;

    private Deadline deadline;

    /** The deadline while the leader reports that it is still committing. */
    private Deadline workDeadline;

    /** The last term in which the COMMIT may be appended. */
    private long lastTerm;

    /** Until when the leader's silence after the {@link #deadline} means only that its answer is late. */
    private Deadline answerDeadline;

    /** False if the leader's last answer was that it doesn't know the outcome either. */
    private boolean mayBeUnderWay = true;

    private boolean interrupted;

    /**
     * @param term the term of the transaction's first write
     * @param toleratesLag see {@link ClientTransaction#tolerateLag}
     */
    PendingCommit(
            TransactionEnvironment environment,
            NodeId host,
            long term,
            TransactionRequest request,
            Deadline deadline,
            boolean toleratesLag) {
        this.environment = environment;
        this.host = host;
        this.term = term;
        this.request = request;
        this.deadline = deadline;
        this.toleratesLag = toleratesLag;
        key = Objects.requireNonNull(request.command().key());
        sinceMillis = environment.fates().clockMillis();
        workDeadline = environment.deadlineIn(
                Math.max(environment.remainingNanos(deadline), request.work().toNanos()));
        answerDeadline = environment.deadlineIn(environment.remainingNanos(deadline) + SILENCE_NANOS);
        lastTerm = term;
    }

    /** @param onTimeout runs if the outcome is still unknown at the deadline */
    TransactionReply await(Runnable onTimeout) {
        try {
            return askUntilKnown(onTimeout);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private TransactionReply askUntilKnown(Runnable onTimeout) {
        while (true) {
            TransactionReply reply = ask();
            hurryIfInterrupted();
            if (reply.status() == Status.COMMITTED) {
                waitUntilVisible(reply);
            }
            if (reply.status() != Status.UNKNOWN && reply.status() != Status.NOT_KNOWN) {
                return reply;
            }
            if (reply.status() == Status.NOT_KNOWN && environment.catchUp(remaining())) {
                lastTerm = TransactionFates.ANY_TERM; // the node where it ran will never append it now
            }
            TransactionReply local = replyFromLocalState();
            if (local != null) {
                return local;
            }
            boolean isUnderWay = mayBeUnderWay
                    && environment.remainingNanos(answerDeadline) > 0
                    && environment.leadsStill(host, term);
            environment.time().pause(ClientTransaction.RETRY_NANOS);
            if (environment.remainingNanos(isUnderWay ? workDeadline : deadline) == 0) {
                onTimeout.run();
                return TransactionReply.of(Status.UNKNOWN, reply.committing() ? "the time ran out" : reply.message());
            }
        }
    }

    /** Sends the request to the transaction's node. Returns UNKNOWN if there is no answer. */
    private TransactionReply ask() {
        long left = environment.remainingNanos(deadline);
        long answerTimeout = left > 0 ? left : Math.min(ANSWER_TIMEOUT_NANOS, environment.remainingNanos(workDeadline));
        long timeout = answerTimeout - Math.min(MAX_DELIVERY_NANOS, answerTimeout / 10);
        try {
            TransactionReply reply = environment.ask(
                    host,
                    request.within(Duration.ofNanos(timeout)),
                    Duration.ofNanos(answerTimeout),
                    this::replyFromLocalState);
            mayBeUnderWay = reply.committing();
            answerDeadline = environment.deadlineIn(environment.remainingNanos(deadline) + SILENCE_NANOS);
            return reply;
        } catch (IOException e) {
            return TransactionReply.of(Status.UNKNOWN, ClientTransaction.NO_ANSWER);
        } catch (ReplicaException.Stopped e) {
            if (!Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return TransactionReply.of(Status.UNKNOWN, "its thread was interrupted");
        }
    }

    /** Clears the thread's interrupt flag, which would keep it from finding the outcome, and shortens the wait. */
    private void hurryIfInterrupted() {
        if (Thread.interrupted()) {
            interrupted = true;
            deadline = environment.deadlineIn(Math.min(environment.remainingNanos(deadline), INTERRUPTED_NANOS));
            workDeadline = deadline;
        }
    }

    /** Waits until this node has applied the transaction, so that its next read sees it, whatever its level. */
    private void waitUntilVisible(TransactionReply committed) {
        if (committed.index() == 0 && !(localFate() instanceof CommitFate.Undecided)) {
            return;
        }
        if (toleratesLag) {
            environment.waitUnlessLagging(committed.index(), remaining());
        } else {
            environment.waitUntilApplied(committed.index(), remaining());
        }
    }

    /** Returns the outcome according to this node's state, or null if the state doesn't show it. */
    private @Nullable TransactionReply replyFromLocalState() {
        CommitFate fate = localFate();
        return switch (fate) {
            case CommitFate.Applied applied -> TransactionReply.ofCommit(key, applied.results());
            case CommitFate.Never _ ->
                TransactionReply.of(
                        Status.GONE,
                        lastTerm == TransactionFates.ANY_TERM ? TransactionReply.FORGOTTEN : "the leader changed");
            case CommitFate.Undecided _, CommitFate.Forgotten _ -> null;
        };
    }

    private CommitFate localFate() {
        return environment.fates().of(key, lastTerm, sinceMillis);
    }

    private Duration remaining() {
        return Duration.ofNanos(environment.remainingNanos(deadline));
    }
}
