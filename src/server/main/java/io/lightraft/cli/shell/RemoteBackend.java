package io.lightraft.cli.shell;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.shell.ShellBackend;
import io.lightraft.server.shell.ShellOutput;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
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
import java.util.Queue;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Runs the shell's SQL on a node, and decides what happens when that node is lost:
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
    private static final String EXPIRED = "STREAM_EXPIRED";

    private record Step(Statement statement, ParsedStatement parsed, ResultSink sink) {}

    private final ClusterConnection connection;
    private final RemoteStream stream;
    private final ShellOutput out;
    private final Queue<QueuedStatement> waiting = new ArrayDeque<>();
    private int waitingLength;
    private boolean inTransaction;
    /** Whether the statement that is being answered has begun to print. */
    private boolean printing;

    RemoteBackend(ClusterConnection connection, RemoteStream stream, ShellOutput out) {
        this.connection = connection;
        this.stream = stream;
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
            stream.close();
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
        if (inTransaction && !stream.isOpen()) {
            failInTransaction(batch, "not run.");
            return;
        }
        boolean again = true;
        for (int attempt = 1; again; attempt++) {
            printing = false;
            try {
                stream.open();
                JsonNode error = batch.element().parsed.control().isNone() ? send(batch, key) : sendControl(batch);
                again = !error.isMissingNode() && handle(error, batch, attempt);
            } catch (StreamFailure e) {
                again = handle(e, batch, attempt);
            }
        }
    }

    /** Returns the error of the first step that is left, or a missing node if all have succeeded. */
    private JsonNode send(Queue<Step> batch, @Nullable String key) throws IOException, StreamFailure {
        JsonNode error = RemoteStream.JSON.missingNode();
        List<Column> columns = List.of();
        try (RemoteStream.Cursor cursor =
                stream.run(batch.stream().map(Step::statement).toList(), key)) {
            for (JsonNode entry = cursor.next(); entry != null; entry = cursor.next()) {
                switch (entry.path("type").asString("")) {
                    case "step_begin" -> columns = RemoteStream.columns(entry);
                    case "row" -> begin(batch.element(), columns).row(RemoteStream.row(entry));
                    case "step_end" -> succeeded(batch.remove(), columns, entry);
                    case "step_error", "error" -> error = entry.path("error");
                    default -> {}
                }
            }
        }
        if (error.isMissingNode() && !batch.isEmpty()) {
            throw stream.lost();
        }
        return error;
    }

    private ResultSink begin(Step step, List<Column> columns) throws IOException {
        if (!printing) {
            printing = true;
            step.sink.columns(columns);
        }
        return step.sink;
    }

    private void succeeded(Step step, List<Column> columns, JsonNode end) throws IOException {
        stream.succeeded(step.parsed.text(), end, inTransaction);
        if (columns.isEmpty() && !step.parsed.onlyReads() && step.parsed.kind() != SqlText.Kind.SETTING) {
            step.sink.changed(end.path("affected_row_count").asLong(0), 0);
        } else {
            begin(step, columns).endOfRows();
        }
        printing = false;
    }

    private JsonNode sendControl(Queue<Step> batch) throws IOException, StreamFailure {
        RemoteStream.Outcome outcome = stream.execute(List.of(batch.element().statement));
        if (outcome.error().isMissingNode()) {
            inTransaction = outcome.inTransaction();
            batch.remove().sink.nothing();
        }
        return outcome.error();
    }

    /** Handles an error that the node has reported, and says whether to send the rest of the batch again. */
    private boolean handle(JsonNode error, Queue<Step> batch, int attempt) throws IOException {
        String name = error.path("code").asString("");
        String message = error.path("message").asString("");
        if (name.equals(EXPIRED)) {
            stream.close();
            if (inTransaction) {
                failInTransaction(batch, "the session on " + connection.address() + " has expired.");
                return false;
            } else if (attempt < MAX_ATTEMPTS) {
                return true;
            }
        }
        int code = switch (name) {
            case "SQLITE_BUSY", EXPIRED -> SqlErrors.NOT_DONE;
            case "OUTCOME_UNKNOWN" -> SqlErrors.OUTCOME_UNKNOWN;
            case "BLOCKED" -> SqlErrors.REFUSED;
            case "SQLITE_INTERRUPT" -> SqlErrors.TIMED_OUT;
            default -> SqlErrors.ERROR;
        };
        if (inTransaction) {
            inTransaction = isStillInTransaction();
        } else if (code == SqlErrors.NOT_DONE && attempt == 1 && !printing && leaveUnreadyNode()) {
            return true;
        }
        batch.remove().sink.failed(code, message);
        return false;
    }

    private boolean isStillInTransaction() {
        try {
            return stream.execute(List.of()).inTransaction();
        } catch (StreamFailure e) {
            stream.close();
            return false;
        }
    }

    /** Handles a request without a complete answer, and says whether to send the rest of the batch again. */
    private boolean handle(StreamFailure failure, Queue<Step> batch, int attempt) throws IOException {
        boolean cancelled = connection.isCancelled();
        String what = cancelled ? "cancelled." : String.valueOf(failure.getMessage());
        if (failure.kind() == StreamFailure.Kind.REFUSED) {
            batch.remove().sink.failed(SqlErrors.REFUSED, what);
            return false;
        }
        stream.close();
        Step step = batch.peek();
        if (step == null) { // only the end of the response is missing
            return false;
        }
        boolean sent = failure.kind() == StreamFailure.Kind.LOST;
        TransactionControl control = step.parsed.control();
        boolean mayCommit =
                control.kind() == TransactionControl.Kind.COMMIT || control.kind() == TransactionControl.Kind.RELEASE;
        boolean harmless = step.parsed.onlyReads() || step.parsed.kind() == SqlText.Kind.SETTING || control.opens();
        boolean moved = !cancelled && move();
        if (sent && (inTransaction ? mayCommit : !harmless)) {
            inTransaction = false;
            String others = batch.size() == 1
                    ? "this statement was"
                    : "this statement and the next " + (batch.size() - 1) + " were";
            batch.clear();
            step.sink.failed(
                    SqlErrors.OUTCOME_UNKNOWN,
                    "outcome unknown: " + what + " Check whether " + others + " applied before retrying.");
        } else if (inTransaction) {
            failInTransaction(batch, what);
        } else if (!cancelled && !printing && (sent ? attempt == 1 : moved && attempt < MAX_ATTEMPTS)) {
            return true;
        } else {
            String advice =
                    printing ? " The result is incomplete." : cancelled ? "" : " Nothing was done; try again later.";
            batch.remove().sink.failed(cancelled && harmless ? SqlErrors.INTERRUPT : SqlErrors.NOT_DONE, what + advice);
        }
        return false;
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
        try (Response response = connection.briefly().send("/readyz", null)) {
            if (response.code() == 200) {
                return false;
            }
        } catch (IOException e) {
            // It is gone.
        }
        stream.close();
        return move();
    }

    private boolean move() throws IOException {
        String before = connection.address();
        if (!connection.move()) {
            return false;
        }
        connection.learnMembers();
        out.notice("Node " + before + " is unavailable. Connected to " + connection.address() + ".\n");
        return true;
    }

    @Override
    public boolean isInTransaction() {
        return inTransaction;
    }

    @Override
    public void rollBack() {
        stream.close();
        inTransaction = false;
    }

    @Override
    public ReplicaStatus status() {
        try {
            leaveUnreachableNode();
            return NodeStatus.fetch(connection.node());
        } catch (IOException e) {
            throw new ReplicaException.Rejected("no status from " + connection.address() + ": " + e.getMessage());
        }
    }

    /** Moves to another node if this one doesn't answer. For commands that don't go through the stream. */
    void leaveUnreachableNode() throws IOException {
        try {
            connection.briefly().send("/livez", null).close();
        } catch (IOException e) {
            leaveUnreadyNode();
        }
    }
}
