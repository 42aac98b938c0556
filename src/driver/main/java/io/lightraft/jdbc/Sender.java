package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.HranaStream;
import io.lightraft.jdbc.hrana.RecordedReply;
import io.lightraft.jdbc.hrana.RefusedException;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.resend.ResendPolicy;
import io.lightraft.jdbc.resend.ResendPolicy.Decision;
import io.lightraft.jdbc.resend.Result;
import io.lightraft.jdbc.resend.Risk;
import io.lightraft.jdbc.syntax.SqlScanner;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.Searches;
import io.lightraft.jdbc.transaction.ThreadTransactions;
import io.lightraft.jdbc.url.ConnectionUrl;
import io.lightraft.jdbc.url.Property;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sends requests to a node, and sends them again as {@link ResendPolicy} decides. */
final class Sender {

    private static final List<Step> COMMIT = List.of(new Step(When.ALWAYS, "COMMIT"));

    /** How long to keep resending a request that has an idempotency key. */
    private static final long KEYED_RETRY_TIMEOUT_MILLIS = 60_000;

    private static final long PAUSE_MILLIS = 100;

    private final ConnectionUrl url;

    final SessionSettings settings = new SessionSettings();

    /** The isolation that the program wants, and that which the stream's session has. */
    private Isolation isolation;

    private Isolation isolationOnNode = Isolation.SERIALIZABLE;
    private volatile HranaStream stream;
    private volatile @Nullable Call running;
    private volatile boolean aborted;

    Sender(ConnectionUrl url) {
        this.url = url;
        isolation = Isolation.of(url);
        stream = newStream();
        settings.remember(url.pragmas(), false);
    }

    private HranaStream newStream() {
        return HranaStream.to(url.cluster(), url.get(Property.LEVEL));
    }

    HranaStream stream() {
        return stream;
    }

    Isolation isolation() {
        return isolation;
    }

    /** Takes effect with the next request outside a transaction. */
    void setIsolation(Isolation wanted) {
        isolation = wanted;
    }

    /** Starts a new stream, and leaves the old one to the result set that still reads from it. */
    void renew() {
        stream = newStream();
    }

    /** Checks that a node is ready, without using the connection's stream. May be called from any thread. */
    void checkOnNewStream(Call call) throws SQLException {
        try (HranaStream other = newStream()) {
            other.check(false, call);
        } catch (IOException e) {
            throw Errors.notDone(e);
        }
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

    /** Makes sure that there is a stream, and that it has the settings and the isolation that the program chose. */
    void connect(boolean continuesTransaction, Call call) throws IOException {
        willRun(call);
        stream.connect(continuesTransaction, call);
        prepareSession(continuesTransaction, call);
    }

    private void prepareSession(boolean continuesTransaction, Call call) throws IOException {
        if (!continuesTransaction && !stream.isNew()) {
            sendIsolation(call);
        }
        if (stream.isNew()) {
            isolationOnNode = Isolation.SERIALIZABLE;
            sendSettings(call);
            sendIsolation(call);
        }
    }

    private void sendIsolation(Call call) throws IOException {
        if (isolation == isolationOnNode) {
            return;
        }

        List<Step> set = List.of(new Step(When.ALWAYS, Attribution.DRIVER.noteIn(isolation.sessionSql())));
        ServerError error = RecordedReply.of(stream.run(set, false, null, call), stream, call)
                .firstError();
        if (error != null) {
            stream.failOver();
            throw new RefusedException(error);
        }
        isolationOnNode = isolation;
        stream.connect(true, call);
    }

    private void sendSettings(Call call) throws IOException {
        if (!settings.isEmpty()) {
            ReplyReader reply = stream.run(settings.steps(), false, null, call);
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
    ReplyReader send(List<Step> given, Risk risk, Call call) throws SQLException {
        boolean isNested = (risk == Risk.ATOMIC_WRITE || risk == Risk.SEPARATE_WRITES)
                && isolation == Isolation.READ_COMMITTED
                && ThreadTransactions.isAnyOpen();
        List<Step> steps = new ArrayList<>(given.size());
        for (Step step : given) {
            Step encodable = step.isEncodable() ? step : withoutHalfPairs(step);
            Step limited = call.lockTimeoutMillis() > 0 ? withLockTimeout(encodable, call) : encodable;
            steps.add(isNested ? markedAsNested(limited) : limited);
        }
        boolean once = risk == Risk.ATOMIC_WRITE && url.isOn(Property.ONCE);
        return new Request(steps, once ? Risk.KEYED_WRITE : risk, call).send();
    }

    /** The comment comes last among those after the first word, since a node looks for the others first. */
    private static Step withLockTimeout(Step step, Call call) {
        String sql = step.sql();
        SqlScanner words = new SqlScanner(sql);
        if (!ParsedSql.of(sql).kind().isWriteOrLock() || !words.next() || !words.next()) {
            return step;
        }
        int second = words.start();
        String comment = " /*lock_timeout " + call.lockTimeoutMillis() + "*/ ";
        return new Step(step.when(), sql.substring(0, second) + comment + sql.substring(second), step.values());
    }

    private static Step markedAsNested(Step step) {
        ParsedSql sql = ParsedSql.of(step.sql());
        return sql.isDataStatement()
                ? new Step(step.when(), sql.withComment(ThreadTransactions.NESTED), step.values())
                : step;
    }

    private static Step withoutHalfPairs(Step step) throws SQLException {
        Searches searches = new Searches(ParsedSql.of(step.sql()));
        Step encoded = new Step(step.when(), searches.encodableSql(), searches.encodableValues(step.values()));
        if (!encoded.isEncodable()) {
            throw Errors.of(ServerError.UNPAIRED_SURROGATE);
        }
        return encoded;
    }

    /**
     * Commits the stream's transaction. If the answer is lost, asks another node for the outcome, using the COMMIT's
     * idempotency key. So the outcome is always known while a majority of the nodes is up.
     */
    void commit(Call call) throws SQLException {
        Request request = new Request(COMMIT, Risk.KEYED_COMMIT, call);
        try {
            request.send();
            ServerError error = request.error;
            if (error != null) {
                throw Errors.of(error, call);
            }
        } finally {
            if (request.inDoubt) {
                stream.close(); // it was only opened to ask, perhaps on a node that can't serve
            }
            if (request.interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A request, and how its last attempt ended. */
    private final class Request {

        private final List<Step> steps;
        private final Risk risk;
        private final Call call;
        private final @Nullable String key;
        private boolean inDoubt;
        private boolean interrupted;
        private @Nullable ReplyReader reply;
        private @Nullable ServerError error;
        private @Nullable IOException failure;

        Request(List<Step> steps, Risk risk, Call call) {
            this.steps = steps;
            this.risk = risk;
            this.call = call;
            key = risk.isKeyed() ? newKey() : null;
        }

        ReplyReader send() throws SQLException {
            Deadline deadline = key == null
                    ? call.deadline()
                    : Deadline.in(KEYED_RETRY_TIMEOUT_MILLIS).or(call.deadline());
            for (int attempt = 1; ; attempt++) {
                Result result = attempt();
                boolean timeLeft = !deadline.hasPassed() && !call.isCancelled() && !hasWaitedForHungDisk(result);
                Decision decision = ResendPolicy.decide(risk, result, attempt, inDoubt, timeLeft);
                inDoubt = decision.inDoubt();
                switch (decision.action()) {
                    case DELIVER -> {
                        return Objects.requireNonNull(reply);
                    }
                    case RESEND -> discardReply();
                    case FAIL_OVER -> stream.failOver();
                    case NOT_DONE -> throw notDone(result);
                    case LOST -> throw Errors.lost(cause());
                    case UNKNOWN -> {
                        discardReply();
                        boolean isExplained = risk == Risk.KEYED_COMMIT && result == Result.UNCERTAIN;
                        throw isExplained ? Errors.of(Objects.requireNonNull(error), call) : Errors.unanswered(cause());
                    }
                }
                if (attempt > 1) {
                    pause();
                }
            }
        }

        /** The node has used up the COMMIT's time. The driver's extra time is for nodes that are restarting. */
        private boolean hasWaitedForHungDisk(Result result) {
            return risk == Risk.KEYED_COMMIT && result == Result.UNCERTAIN && stream.isStoppedByHungDisk();
        }

        private Result attempt() {
            reply = null;
            error = null;
            failure = null;
            if (risk == Risk.KEYED_COMMIT) {
                // On a virtual thread an interrupt closes the socket. So clear it now, and restore it at the end.
                interrupted |= Thread.interrupted();
            }
            boolean continuesTransaction = risk.continuesTransaction() && !inDoubt;
            try {
                willRun(call);
                stream.connect(continuesTransaction, call);
            } catch (IOException e) {
                failure = e;
                return Result.NO_NODE;
            }
            try {
                prepareSession(continuesTransaction, call);
            } catch (IOException e) {
                failure = e;
                boolean isFinal = e instanceof RefusedException refused
                        && !refused.error().mayPassOnNewStream();
                return isFinal ? Result.NO_NODE : Result.NOT_SENT;
            }
            return exchange();
        }

        private Result exchange() {
            try {
                ReplyReader answer = stream.run(steps, risk.mayCommit(), key, call);
                if (key == null) {
                    answer.nextStep();
                    error = answer.error();
                    reply = answer;
                } else { // whether to resend depends on the errors of all steps
                    RecordedReply recorded = RecordedReply.of(answer, stream, call);
                    recorded.nextStep();
                    error = recorded.firstError();
                    reply = recorded;
                }
                return Result.of(error);
            } catch (IOException e) {
                failure = e;
                return Result.of(e);
            }
        }

        private void discardReply() {
            if (reply != null) {
                stream.close();
            }
        }

        private IOException cause() {
            return failure != null
                    ? failure
                    : new IOException(Objects.requireNonNull(error).message());
        }

        private SQLException notDone(Result result) {
            if (result == Result.NOT_SENT && call.isCancelled()) {
                return Errors.cancelled(cause());
            }
            return result == Result.NOT_SENT && call.deadline().hasPassed()
                    ? Errors.timedOut(
                            cause(),
                            "timed out before it was sent" + call.deadline().blame())
                    : Errors.notDone(cause());
        }

        private void pause() throws SQLException {
            try {
                Thread.sleep(Math.min(PAUSE_MILLIS, call.deadline().remainingMillis()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                if (risk == Risk.KEYED_COMMIT) {
                    return; // its outcome has to be found out, so the next attempt saves the interrupt for later
                } else if (inDoubt) {
                    throw Errors.unknown(
                            "Outcome unknown: the thread was interrupted while waiting for the response."
                                    + " Check whether the write was applied before retrying.",
                            e);
                }
                throw Errors.interrupted(e);
            }
        }
    }

    /** The time comes first, so that a node adds keys at the end of its index rather than on a random page each. */
    private static String newKey() {
        return "jdbc:" + Long.toHexString(System.currentTimeMillis()) + "-" + UUID.randomUUID();
    }
}
