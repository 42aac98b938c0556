package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.HranaStream;
import io.lightraft.jdbc.hrana.NodeException;
import io.lightraft.jdbc.hrana.NodeException.Reason;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to a node, and decides which may be repeated when there is no answer:
 *
 * <table>
 * <caption>After a lost answer</caption>
 * <tr><td>the request was not sent completely</td><td>sent to the next node</td></tr>
 * <tr><td>{@link Risk#NONE}</td><td>sent again, once</td></tr>
 * <tr><td>{@link Risk#ATOMIC_WRITE}</td><td>outcome unknown; with {@code once=true}, resent with its key</td></tr>
 * <tr><td>{@link Risk#SEPARATE_WRITES}</td><td>outcome unknown</td></tr>
 * <tr><td>{@link Risk#IN_TRANSACTION}</td><td>the transaction is lost, and had no effect</td></tr>
 * <tr><td>{@link Risk#COMMITS}</td><td>outcome unknown</td></tr>
 * </table>
 */
final class Sender {

    /** What is at stake if a request runs twice. */
    enum Risk {
        /** The request leaves nothing behind: it only reads, or begins a transaction, which ends with its stream. */
        NONE,
        ATOMIC_WRITE,
        /** The request has several writes that commit separately, so it can't have an idempotency key. */
        SEPARATE_WRITES,
        /** The request continues the stream's transaction, and can't be sent on another stream. */
        IN_TRANSACTION,
        /** The request continues the stream's transaction and may commit it. */
        COMMITS;

        boolean continuesTransaction() {
            return this == IN_TRANSACTION || this == COMMITS;
        }

        /** Whether the request may commit something. Then only the complete answer shows what was done. */
        boolean mayCommit() {
            return this == ATOMIC_WRITE || this == SEPARATE_WRITES || this == COMMITS;
        }
    }

    /** How long to keep resending a write that has an idempotency key. */
    private static final long KEYED_RETRY_TIMEOUT_MILLIS = 60_000;

    /** How often to retry a request that could not be sent. */
    private static final int MAX_TRIES = 5;

    private static final long PAUSE_MILLIS = 100;

    private final ConnectionUrl url;

    final SessionSettings settings = new SessionSettings();

    private volatile HranaStream stream;
    private volatile @Nullable Call running;
    private volatile boolean aborted;

    Sender(ConnectionUrl url) {
        this.url = url;
        stream = HranaStream.to(url.cluster(), url.get(Property.LEVEL));
        if (!url.isOn(Property.FOREIGN_KEYS)) {
            settings.remember(List.of("PRAGMA foreign_keys = OFF"), false);
        }
    }

    HranaStream stream() {
        return stream;
    }

    /** Starts a new stream, and leaves the old one to the result set that still reads from it. */
    void renew() {
        stream = HranaStream.to(url.cluster(), url.get(Property.LEVEL));
    }

    /** Records the call that is about to run, so that {@link #abort} can cancel it. */
    void willRun(Call call) {
        running = call;
        if (aborted) {
            call.cancel();
        }
    }

    /** Cancels the running call and all later ones. May be called from any thread. */
    void abort() {
        aborted = true;
        Call now = running;
        if (now != null) {
            now.cancel();
        }
    }

    /** Makes sure that there is a stream, and that it has the settings that the program made by PRAGMA. */
    void connect(Risk risk, Call call) throws IOException {
        willRun(call);
        stream.connect(risk.continuesTransaction(), call);
        if (stream.isNew() && !settings.isEmpty()) {
            ReplyReader reply = stream.run(settings.steps(), true, null, call);
            while (reply.nextStep()) {
                // Errors are not checked: these PRAGMAs have succeeded before.
            }
            // The end of that reply has released the connection, and the call's own request is still to come.
            stream.connect(true, call);
        }
    }

    /**
     * Sends statements.
     *
     * @return the reply, positioned at the first statement
     */
    ReplyReader send(List<Step> steps, Risk risk, Call call) throws SQLException {
        String key = risk == Risk.ATOMIC_WRITE && url.isOn(Property.ONCE) ? newKey() : null;
        Deadline retryDeadline = Deadline.in(KEYED_RETRY_TIMEOUT_MILLIS).or(call.deadline());
        boolean mayBeDone = false; // by a request whose answer was lost
        for (int tries = 1; ; tries++) {
            boolean maySendAgain = key == null ? tries == 1 && risk == Risk.NONE : !retryDeadline.hasPassed();
            try {
                connect(risk, call);
            } catch (IOException e) {
                if (!mayBeDone) {
                    throw Errors.notDone(e);
                } else if (!maySendAgain || call.isCancelled()) {
                    throw Errors.unanswered(e);
                }
                pause(risk, call);
                continue;
            }
            try {
                ReplyReader reply = stream.run(steps, risk.mayCommit(), key, call);
                reply.nextStep();
                ServerError error = reply.error();
                if (!prepareRetry(error, risk, maySendAgain, mayBeDone ? maySendAgain : tries <= MAX_TRIES)) {
                    if (mayBeDone && error != null && error.leavesOutcomeUnknown()) {
                        throw Errors.unanswered(new IOException(error.message()));
                    }
                    return reply;
                }
                mayBeDone |= risk.mayCommit() && error != null && error.is(ServerError.UNKNOWN);
            } catch (NodeException e) {
                boolean notSent = e.reason() == Reason.NOT_SENT;
                if (notSent && !mayBeDone) {
                    if (call.deadline().hasPassed()) {
                        throw Errors.timedOut(e);
                    } else if (tries > MAX_TRIES) {
                        throw Errors.notDone(e);
                    }
                } else if (!maySendAgain || !notSent && e.reason() != Reason.BROKEN) {
                    throw unanswered(e, risk);
                }
                mayBeDone |= !notSent && risk.mayCommit();
            } catch (IOException e) {
                throw mayBeDone ? Errors.unanswered(e) : Errors.notDone(e);
            }
            if (tries > 1) {
                pause(risk, call);
            }
        }
    }

    /**
     * Whether the node's answer allows a retry, on another node or a new stream. If so, gives up the current stream.
     */
    private boolean prepareRetry(@Nullable ServerError error, Risk risk, boolean maySendAgain, boolean mayGoElsewhere)
            throws SQLException {
        if (error == null || risk.continuesTransaction()) {
            return false;
        } else if (error.isNodeUnavailable() && mayGoElsewhere) {
            stream.failOver();
            return true;
        } else if (error.is(ServerError.STREAM_EXPIRED) && !maySendAgain) {
            stream.close();
            // A proxy may have sent the request twice. Then the first copy was executed.
            throw Errors.unknown("Outcome unknown: " + error.message() + " Look whether it was done.", null);
        }
        boolean again = maySendAgain
                && (error.is(ServerError.STREAM_EXPIRED) || risk == Risk.ATOMIC_WRITE && error.is(ServerError.UNKNOWN));
        if (again) {
            stream.close();
        }
        return again;
    }

    /**
     * Commits the stream's transaction. If the answer is lost, asks another node for the outcome, using the COMMIT's
     * idempotency key. So the outcome is always known while a majority of the nodes is up.
     */
    void commit(Call call) throws SQLException {
        boolean interrupted = false;
        boolean asks = false; // true once the outcome is in doubt and we must ask for it
        String key = newKey();
        Deadline retryDeadline = Deadline.in(KEYED_RETRY_TIMEOUT_MILLIS).or(call.deadline());
        try {
            for (int tries = 1; ; tries++) {
                // On a virtual thread an interrupt closes the socket. So clear it now, and restore it at the end.
                interrupted |= Thread.interrupted();
                IOException lost = null;
                try {
                    willRun(call);
                    stream.connect(!asks, call);
                    ServerError error = errorOf(stream.run(List.of(new Step(When.ALWAYS, "COMMIT")), true, key, call));
                    if (error == null) {
                        return;
                    } else if (!error.leavesOutcomeUnknown()) {
                        throw Errors.of(error);
                    }
                    asks = true;
                } catch (NodeException e) {
                    if (e.reason() == Reason.NOT_SENT && !asks && tries > MAX_TRIES) {
                        throw Errors.notDone(e);
                    }
                    asks |= e.reason() != Reason.NOT_SENT;
                    lost = e;
                } catch (IOException e) {
                    throw asks ? unknownCommit(e) : Errors.notDone(e);
                }
                if (retryDeadline.hasPassed() || call.isCancelled()) {
                    throw unknownCommit(lost);
                } else if (asks) {
                    stream.failOver();
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
            }
        } finally {
            if (asks) {
                stream.close(); // this stream lacks the program's settings
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static @Nullable ServerError errorOf(ReplyReader reply) throws IOException {
        ServerError error = null;
        while (reply.nextStep()) {
            while (reply.nextRow() != null) {
                // COMMIT returns no rows.
            }
            error = reply.error();
        }
        return error;
    }

    private static SQLException unknownCommit(@Nullable IOException e) {
        return Errors.unknown(
                "Outcome unknown: no majority of the nodes says whether the transaction was committed. Look before you"
                        + " repeat it.",
                e);
    }

    /** The time comes first, so that a node adds keys at the end of its index rather than on a random page each. */
    private static String newKey() {
        return "jdbc:" + Long.toHexString(System.currentTimeMillis()) + "-" + UUID.randomUUID();
    }

    private static SQLException unanswered(NodeException e, Risk risk) {
        return switch (risk) {
            case NONE -> Errors.notDone(e);
            case ATOMIC_WRITE, SEPARATE_WRITES, COMMITS -> Errors.unanswered(e);
            case IN_TRANSACTION ->
                e.reason() == Reason.BROKEN ? Errors.lost(String.valueOf(e.getMessage()), e) : Errors.notDone(e);
        };
    }

    private static void pause(Risk risk, Call call) throws SQLException {
        try {
            Thread.sleep(Math.min(PAUSE_MILLIS, call.deadline().remainingMillis()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw risk.mayCommit()
                    ? Errors.unknown("Outcome unknown: interrupted before there was an answer.", e)
                    : Errors.interrupted(e);
        }
    }
}
