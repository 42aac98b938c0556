package io.lightraft.server.tcp;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.tcp.table.Ansi;
import io.lightraft.server.tcp.table.TableWriter;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.StatementQueue;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.QueuedStatement;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the statements and dot commands of an nc session in order. Statements that arrive together run together, and are
 * answered as if they had come one by one. Confined to its session.
 */
final class QueryShell implements StatementReader.Receiver {

    private static final Logger LOG = LoggerFactory.getLogger(QueryShell.class);

    private final SqlEngine engine;
    private final Session session;
    private final SessionLogin login;
    private final Writer out;
    private final ShellSettings settings;
    private final BooleanSupplier stopping;
    private final Failures failures = new Failures();
    private final Prompt prompt;
    private final ParameterCommands parameters;
    private final DotCommands dotCommands;
    private final StatementQueue queue;
    /** The statement that was queued last. */
    private @Nullable TypedStatement last;
    /** Whether a transaction was open before the statements that are running. */
    private boolean wasInTransaction;

    private long startNanos;

    QueryShell(
            SqlEngine engine,
            Session session,
            SessionLogin login,
            Supplier<ReplicaStatus> status,
            QueryListenerOptions options,
            Writer out,
            BooleanSupplier stopping) {
        this.engine = engine;
        this.session = session;
        this.login = login;
        this.out = out;
        this.stopping = stopping;
        this.settings = new ShellSettings(Duration.ofMillis(options.statementTimeoutMillis()));
        this.queue = new StatementQueue(engine, session, settings::readOptions);
        this.prompt = new Prompt(session, failures, out);
        this.parameters = new ParameterCommands(engine, session, settings, out);
        this.dotCommands = new DotCommands(engine, session, login, status, settings, failures, parameters, out);
    }

    @Override
    public void statement(String sql, int line) throws IOException {
        if (sql.isEmpty() || !isLoggedIn()) {
            return;
        }
        TypedStatement typed = TypedStatement.of(parameters.bind(Statement.of(sql)), line);
        boolean beginsLine = last == null || last.endsLine();
        last = typed;
        queue.add(new QueuedInput(typed, beginsLine));
        if (!typed.parsed().control().isNone()) {
            runPending(); // a COMMIT that waits would keep the write lock
        }
    }

    /** Whether the client may run statements. If not, the session ends, as whatever follows would be refused as well. */
    private boolean isLoggedIn() throws IOException {
        if (login.isMissing() && !isOver()) {
            out.write(Ansi.error(SessionLogin.HOW + " first. Nothing was done; the session ends."));
            settings.quit = true;
        }
        return !settings.quit;
    }

    /** Runs the pending statements. Call this before waiting for input; until then more statements may join them. */
    void runPending() throws IOException {
        queue.flush();
        last = null;
    }

    /** Prints what was thrown in the place of an answer. */
    private static void report(Throwable thrown, ResultSink sink) throws IOException {
        if (thrown instanceof ReplicaException) {
            sink.failed(
                    thrown instanceof ReplicaException.OutcomeUnknown ? SqlErrors.OUTCOME_UNKNOWN : SqlErrors.NOT_DONE,
                    String.valueOf(thrown.getMessage()));
        } else if (thrown instanceof OutOfMemoryError) {
            // Usually caused by a few huge values, which are free again now. Neither session nor node has to end.
            LOG.error("A statement ran out of memory: {}", thrown.getMessage());
            sink.failed(
                    SqlErrors.OUTCOME_UNKNOWN,
                    "the result needs more memory than this node has available. Select fewer rows at once.");
        } else {
            LOG.error("A statement failed with an internal error", thrown);
            sink.failed(SqlErrors.OUTCOME_UNKNOWN, "internal error (" + thrown + "). See the node's log.");
        }
    }

    private void printTime() throws IOException {
        out.write(String.format(Locale.ROOT, "Time: %.3f ms\n", (System.nanoTime() - startNanos) / 1e6));
    }

    @Override
    public void command(String command, int line) throws IOException {
        runPending();
        if (isOver() || DotCommands.needsLogin(command) && !isLoggedIn()) {
            return;
        }
        TableWriter table = new TableWriter(out, line);
        boolean timed = settings.timer;
        startNanos = System.nanoTime();
        try {
            dotCommands.dispatch(command, table);
        } catch (RuntimeException | OutOfMemoryError e) {
            report(e, table);
        }
        if (timed) {
            printTime();
        }
        if (table.hasFailed()) {
            failures.failed(TypedStatement.of(Statement.of(command), line), table.code(), "", false);
        }
    }

    @Override
    public void unreadable(String problem, String text, int line) throws IOException {
        runPending();
        if (!isOver()) {
            new TableWriter(out, line).error(problem);
            failures.failed(
                    TypedStatement.of(Statement.of(text), line), SqlErrors.REFUSED, problem, session.isInTransaction());
        }
    }

    @Override
    public void lineEnded(boolean withinStatement) throws IOException {
        char lineEnd = withinStatement ? Prompt.WITHIN_STATEMENT : Prompt.BETWEEN_STATEMENTS;
        if (last != null && !queue.isEmpty()) {
            last.lineEnds().append(lineEnd);
        } else if (!isOver()) {
            if (!withinStatement) {
                failures.lineEnded();
            }
            prompt.write(lineEnd);
        }
    }

    @Override
    public boolean isLineByLine() {
        return !settings.multiline;
    }

    @Override
    public boolean isOver() {
        return settings.quit || failures.endsSession() || stopping.getAsBoolean();
    }

    /** Runs the pending statements, and writes the session's closing messages. */
    void end() throws IOException {
        runPending();
        if (session.isInTransaction()) {
            out.write("the transaction was rolled back because the session ended without COMMIT\n");
        }
        out.write(failures.count());
        if (failures.endsSession()) {
            out.write(Ansi.error("ending the session after an error, because .bail is on."));
        }
    }

    /** A typed statement, which prints its answer and the prompts after it, as if it had come alone. */
    private final class QueuedInput implements QueuedStatement {

        private final TypedStatement typed;
        private final boolean beginsLine;
        private final TransactionControl control;
        private final TableWriter table;
        private boolean hasRows;

        QueuedInput(TypedStatement typed, boolean beginsLine) {
            this.typed = typed;
            this.beginsLine = beginsLine;
            control = typed.parsed().control();
            table = new TableWriter(out, typed.line());
        }

        @Override
        public ParsedStatement parsed() {
            return typed.parsed();
        }

        /** A failure ends its line; with {@code .bail on} it ends all of them. */
        @Override
        public Dependency dependency() {
            if (settings.timer || failures.holdsWrites() || !control.isNone() || isOver()) {
                return Dependency.ANSWER;
            }
            return beginsLine && failures.bail() != Failures.Bail.ON ? Dependency.NONE : Dependency.SUCCESS;
        }

        @Override
        public boolean takeTurn() throws IOException {
            if (isOver()) {
                return false;
            }
            if (!failures.mayRun(typed)) {
                String notice = failures.notRun(typed, session.isInTransaction());
                if (notice != null) {
                    table.error(notice);
                }
                printPrompts();
                return false;
            }
            String whyNotCommitted = failures.commits(control) ? failures.whyNotCommitted() : null;
            if (whyNotCommitted != null) {
                engine.close(session);
                table.error(whyNotCommitted);
            } else if (failures.lostTransaction() && control.ends()) {
                failures.succeeded(control);
                out.write("OK\n");
            } else {
                out.flush(); // it may take long
                wasInTransaction = session.isInTransaction();
                startNanos = System.nanoTime();
                return true;
            }
            followTransaction();
            return false;
        }

        @Override
        public void columns(List<Column> columns) {
            hasRows = !columns.isEmpty();
            table.columns(columns);
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            table.row(values);
        }

        @Override
        public void endOfRows() throws IOException {
            table.endOfRows();
            succeeded();
            if (hasRows) {
                out.flush(); // the next statement may take long
            }
        }

        @Override
        public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
            table.changed(rowsAffected, lastInsertRowid);
            succeeded();
        }

        private void succeeded() throws IOException {
            if (!control.isNone()) {
                failures.succeeded(control);
            } else if (wasInTransaction) {
                failures.succeeded(typed);
            }
            answered();
        }

        @Override
        public void failed(int code, String message) throws IOException {
            table.failed(code, message);
            // A later COMMIT must roll back after a failure within a transaction, or of the statement that opens one.
            boolean mustRollBack =
                    control.isNone() || control.isSavepoint() ? wasInTransaction : !wasInTransaction && control.opens();
            failures.failed(typed, code, message, mustRollBack);
            answered();
        }

        @Override
        public boolean report(Throwable thrown) throws IOException {
            QueryShell.report(thrown, this);
            return true;
        }

        private void answered() throws IOException {
            if (settings.timer) {
                printTime();
            }
            followTransaction();
            printPrompts();
        }

        private void followTransaction() {
            if (session.isInTransaction()) {
                return;
            }
            if (control.isNone() ? wasInTransaction : control.isBegin()) {
                failures.transactionLost();
            } else if (!control.isNone()) {
                failures.transactionEnded();
            }
        }

        private void printPrompts() throws IOException {
            prompt.writeAfter(typed);
            if (typed.endsLine()) {
                failures.lineEnded();
            }
        }
    }
}
