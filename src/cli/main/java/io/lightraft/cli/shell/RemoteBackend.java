package io.lightraft.cli.shell;

import io.lightraft.cli.remote.NodeClient;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.resend.ResendPolicy;
import io.lightraft.jdbc.resend.Result;
import io.lightraft.jdbc.resend.Risk;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.shell.ShellBackend;
import io.lightraft.server.shell.ShellOutput;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.QueuedStatement;
import io.lightraft.sql.plan.StepPlanner;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Runs the shell's SQL on a node, and follows the driver's {@link ResendPolicy} when that node is lost:
 *
 * <pre>
 * within a transaction              the statement fails, and the shell skips the rest of the transaction
 * nothing was sent, or was done     the statement is sent to another node
 * a query without a row so far      the same, once
 * anything else                     the statement fails; for a write, the outcome is unknown
 * </pre>
 */
final class RemoteBackend implements ShellBackend {

    private static final int MAX_ATTEMPTS = 3;

    private record Step(Statement statement, ParsedStatement parsed, ResultSink sink) {}

    /** What follows an attempt to send a batch. */
    private enum Next {
        /** Send the rest of the batch again. */
        RESEND,
        STOP
    }

    private final ClusterConnection connection;
    private final RemoteSession session;
    private final ShellOutput out;
    private final Queue<QueuedStatement> waiting = new ArrayDeque<>();
    private int waitingLength;
    private boolean inTransaction;
    /** Whether the statement that is being answered has begun to print. */
    private boolean printing;

    RemoteBackend(ClusterConnection connection, RemoteSession session, ShellOutput out) {
        this.connection = connection;
        this.session = session;
        this.out = out;
    }

    @Override
    public void add(QueuedStatement statement) throws IOException {
        waiting.add(statement);
        waitingLength += statement.given().sql().length();
        if (StepPlanner.isFull(waiting.size(), waitingLength)) {
            flush();
        }
    }

    @Override
    public boolean hasPending() {
        return !waiting.isEmpty();
    }

    @Override
    public void flush() throws IOException {
        waitingLength = 0;
        while (!waiting.isEmpty()) {
            if (!waiting.element().takeTurn()) {
                waiting.remove();
                continue;
            }
            Queue<Step> batch = nextBatch();
            int size = batch.size();
            run(batch, null);
            for (int answered = size - batch.size(); answered > 0; answered--) {
                waiting.remove();
            }
        }
    }

    /** Only writes are sent together. What follows a query may rely on its result having been saved. */
    private Queue<Step> nextBatch() {
        Queue<Step> batch = new ArrayDeque<>();
        for (QueuedStatement next : waiting) {
            boolean writes = next.parsed().kind() == SqlText.Kind.WRITE;
            if (!batch.isEmpty() && (!writes || next.dependency() == QueuedStatement.Dependency.ANSWER)) {
                break;
            }
            batch.add(new Step(next.given(), next.parsed(), next));
            if (!writes) {
                break;
            }
        }
        return batch;
    }

    @Override
    public void query(Statement statement, ResultSink sink) throws IOException {
        boolean wasInTransaction = inTransaction;
        runAlone(statement, null, sink);
        if (wasInTransaction && !inTransaction) {
            // The shell learns of a lost transaction only from a statement. The next one must fail, not autocommit.
            session.end();
            inTransaction = true;
        }
    }

    @Override
    public void writeOnce(String key, List<Statement> statements, ResultSink sink) throws IOException {
        if (statements.size() == 1) {
            runAlone(statements.get(0), key, sink);
        } else {
            sink.failed(SqlErrors.REFUSED, "expected one statement. Usage: .once KEY STATEMENT");
        }
    }

    private void runAlone(Statement statement, @Nullable String key, ResultSink sink) throws IOException {
        Step step = new Step(statement, ParsedStatement.of(SqlText.parse(statement.sql())), sink);
        run(new ArrayDeque<>(List.of(step)), key);
    }

    /** Runs steps until one fails. Removes those that are answered, and those that must not be sent again. */
    private void run(Queue<Step> batch, @Nullable String key) throws IOException {
        if (inTransaction && !session.isOpen()) {
            failInTransaction(batch, "not run.");
            return;
        }
        int attempt = 1;
        while (attempt(batch, key, attempt) == Next.RESEND) {
            attempt++;
        }
    }

    private Next attempt(Queue<Step> batch, @Nullable String key, int attempt) throws IOException {
        printing = false;
        try {
            session.open();
            boolean isControl = !batch.element().parsed.control().isNone();
            Optional<ServerError> error = isControl ? sendControl(batch) : send(batch, key);
            return error.isPresent() ? handleError(error.get(), batch, attempt) : Next.STOP;
        } catch (RequestFailure e) {
            return handleMissingAnswer(e, batch, attempt);
        }
    }

    /** Removes the steps that succeed. If one fails, it is left at the head, and its error is returned. */
    private Optional<ServerError> send(Queue<Step> batch, @Nullable String key) throws IOException, RequestFailure {
        ReplyReader reply = session.run(batch.stream().map(Step::statement).toList(), key);
        Optional<ServerError> error = Optional.empty();
        try {
            while (session.nextStep(reply)) {
                if (error.isEmpty() && !batch.isEmpty()) {
                    error = print(batch, reply);
                }
            }
        } finally {
            reply.abandon();
        }
        if (error.isEmpty() && !batch.isEmpty()) {
            throw session.lost();
        }
        return error;
    }

    /** Prints the answer to the batch's first step and removes the step, or else returns its error. */
    private Optional<ServerError> print(Queue<Step> batch, ReplyReader reply) throws IOException, RequestFailure {
        Step step = batch.element();
        for (var row = session.nextRow(reply); row != null; row = session.nextRow(reply)) {
            begin(step, reply).row(row);
        }
        ServerError error = reply.error();
        if (error != null) {
            return Optional.of(error);
        }
        batch.remove();
        session.succeeded(step.parsed.text(), reply, inTransaction);
        boolean mayChangeRows = !step.parsed.onlyReads() && step.parsed.kind() != SqlText.Kind.SETTING;
        if (mayChangeRows && reply.columns().isEmpty()) {
            step.sink.changed(reply.changedRows(), 0);
        } else {
            begin(step, reply).endOfRows();
        }
        printing = false;
        return Optional.empty();
    }

    private ResultSink begin(Step step, ReplyReader reply) throws IOException {
        if (!printing) {
            printing = true;
            step.sink.columns(reply.columns().stream()
                    .map(column -> new Column(column.name(), null))
                    .toList());
        }
        return step.sink;
    }

    private Optional<ServerError> sendControl(Queue<Step> batch) throws IOException, RequestFailure {
        RemoteSession.Outcome outcome = session.execute(List.of(batch.element().statement));
        if (outcome.error() == null) {
            inTransaction = outcome.inTransaction();
            batch.remove().sink.nothing();
        }
        return Optional.ofNullable(outcome.error());
    }

    /** Handles the error that the node has reported for the batch's first step. */
    private Next handleError(ServerError error, Queue<Step> batch, int attempt) throws IOException {
        if (error.is(ServerError.STREAM_EXPIRED)) {
            session.end();
            if (inTransaction) {
                failInTransaction(batch, "the session on " + connection.address() + " has expired.");
                return Next.STOP;
            } else if (attempt < MAX_ATTEMPTS) {
                return Next.RESEND;
            }
        }
        int code = ErrorCode.parse(error.code(), error.specificCode());
        boolean mayTryElsewhere = ErrorCode.general(code) == SqlErrors.NOT_DONE && attempt == 1 && !printing;
        if (inTransaction) {
            inTransaction = isStillInTransaction();
        } else if (mayTryElsewhere && leaveUnreadyNode()) {
            return Next.RESEND;
        }
        batch.remove().sink.failed(code, error.message());
        return Next.STOP;
    }

    private boolean isStillInTransaction() {
        try {
            return session.execute(List.of()).inTransaction();
        } catch (RequestFailure e) {
            session.end();
            return false;
        }
    }

    /** Handles a request without a complete answer. */
    private Next handleMissingAnswer(RequestFailure failure, Queue<Step> batch, int attempt) throws IOException {
        boolean cancelled = connection.isCancelled();
        String what = cancelled ? "cancelled." : String.valueOf(failure.getMessage());
        if (failure.kind() == RequestFailure.Kind.REFUSED) {
            batch.remove().sink.failed(SqlErrors.REFUSED, what);
            return Next.STOP;
        }
        session.end();
        if (batch.isEmpty()) { // only the end of the response is missing
            return Next.STOP;
        }
        Risk risk = risk(batch.element().parsed);
        boolean sent = failure.kind() == RequestFailure.Kind.LOST;
        boolean moved = !cancelled && connection.move(out);
        boolean mayReachNode = sent || moved;
        boolean mayResend = mayReachNode && !cancelled && !printing && !inTransaction;
        Result result = sent ? Result.BROKEN : Result.NOT_SENT;
        ResendPolicy.Decision decision = ResendPolicy.decide(risk, result, attempt, /* inDoubt= */ false, mayResend);
        switch (decision.action()) {
            case RESEND, FAIL_OVER -> {
                return Next.RESEND;
            }
            case UNKNOWN -> failWithUnknownOutcome(batch, what);
            case LOST, NOT_DONE, DELIVER -> failWithoutEffect(batch, what, cancelled && risk == Risk.NONE);
        }
        return Next.STOP;
    }

    /** A write counts as one without a key even after {@code .once KEY}: whether to repeat it is the user's choice. */
    private Risk risk(ParsedStatement statement) {
        TransactionControl control = statement.control();
        if (inTransaction) {
            boolean mayCommit = control.kind() == TransactionControl.Kind.COMMIT
                    || control.kind() == TransactionControl.Kind.RELEASE;
            return mayCommit ? Risk.COMMITS : Risk.IN_TRANSACTION;
        }
        boolean harmless = statement.onlyReads() || statement.kind() == SqlText.Kind.SETTING || control.opens();
        return harmless ? Risk.NONE : Risk.SEPARATE_WRITES;
    }

    private void failWithUnknownOutcome(Queue<Step> batch, String what) throws IOException {
        inTransaction = false;
        Step step = batch.element();
        String statements = batch.size() == 1
                ? "this statement was"
                : "this statement and the next " + (batch.size() - 1) + " were";
        batch.clear();
        step.sink.failed(
                SqlErrors.OUTCOME_UNKNOWN,
                "outcome unknown: " + what + " Check whether " + statements + " applied before retrying.");
    }

    private void failWithoutEffect(Queue<Step> batch, String what, boolean interrupted) throws IOException {
        if (inTransaction) {
            failInTransaction(batch, what);
            return;
        }
        String advice = "";
        if (printing) {
            advice = " The result is incomplete.";
        } else if (!connection.isCancelled()) {
            advice = " Nothing was done; try again later.";
        }
        batch.remove().sink.failed(interrupted ? SqlErrors.INTERRUPT : SqlErrors.NOT_DONE, what + advice);
    }

    private void failInTransaction(Queue<Step> batch, String what) throws IOException {
        inTransaction = false;
        Step step = batch.remove();
        if (step.parsed.control().kind() == TransactionControl.Kind.ROLLBACK) {
            step.sink.nothing();
        } else {
            step.sink.failed(SqlErrors.NOT_DONE, what + " The transaction was rolled back.");
        }
    }

    /** Moves to another node if this one is gone or can't serve, as when it is cut off from the others. */
    private boolean leaveUnreadyNode() throws IOException {
        if (connection.node().state() == NodeClient.State.READY) {
            return false;
        }
        session.end();
        return connection.move(out);
    }

    @Override
    public boolean isInTransaction() {
        return inTransaction;
    }

    @Override
    public void rollBack() {
        session.end();
        inTransaction = false;
    }

    @Override
    public ReplicaStatus status() {
        try {
            leaveUnreachableNode();
            return NodeStatus.fetch(connection);
        } catch (IOException e) {
            throw new ReplicaException.Rejected("no status from " + connection.address() + ": " + e.getMessage());
        }
    }

    /** Moves to another node if this one doesn't answer. For commands that don't go through the session. */
    void leaveUnreachableNode() throws IOException {
        if (connection.node().state() == NodeClient.State.UNREACHABLE) {
            session.end();
            connection.move(out);
        }
    }
}
