package io.lightraft.server.shell;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.QueuedStatement;
import io.lightraft.sql.schema.SqlDialect;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the statements and dot commands of a shell session in order. Statements that arrive together run together, and are
 * answered as if they had come one by one. Confined to its session.
 */
public final class QueryShell implements StatementReader.Receiver {

    private static final String VACUUM_DOES_NOTHING = "VACUUM did nothing: later rows reuse the free space."
            + " To shrink the files, call POST /admin/vacuum on each node.\n";

    private static final Logger LOG = LoggerFactory.getLogger(QueryShell.class);

    /** Input that is fed to the shell from within a command. */
    public interface Script {
        void feed() throws IOException;
    }

    private final DialectBackend backend;
    private final ShellHost host;
    private final ShellOutput out;
    private final ShellSettings settings;
    private final Failures failures;
    private final Prompt prompt;
    private final ParameterCommands parameters;
    private final DialectCommands dialects;
    private final DotCommands dotCommands;
    /** The statement that was queued last. */
    private @Nullable TypedStatement last;
    /** Whether a transaction was open before the statements that are running. */
    private boolean wasInTransaction;

    private long startNanos;

    public QueryShell(DialectBackend backend, ShellHost host, ShellSettings settings, ShellOutput out) {
        this.backend = backend;
        this.host = host;
        this.settings = settings;
        this.out = out;
        this.failures = new Failures(host.hasFiles());
        this.prompt = new Prompt(backend, failures, out, host);
        this.parameters = new ParameterCommands(backend, out);
        this.dialects = new DialectCommands(backend, out);
        this.dotCommands = new DotCommands(backend, host, settings, failures, parameters, dialects, out);
        out.onFileFailure(failures::notSaved);
    }

    /** Returns the greeting's line about the dialect and the zone. It is empty until a needed login has succeeded. */
    public String describeDialect() {
        if (host.missingLogin() != null) {
            return "";
        }
        backend.dialect().look();
        return dialects.description();
    }

    @Override
    public SqlDialect dialect() throws IOException {
        if (!backend.dialect().isSettled() && host.missingLogin() == null) {
            dialects.following(backend.dialect()::look);
        }
        return backend.dialect().current();
    }

    /** Returns the names of the dot commands. */
    public List<String> commands() {
        return dotCommands.helpEntries().stream()
                .map(entry -> entry.substring(0, entry.indexOf(' ')))
                .distinct()
                .toList();
    }

    /** Makes the first error end the session, as {@code .bail on} does. */
    public void stopAtFirstError() {
        failures.bail(Failures.Bail.ON);
    }

    /** Runs a script. Its first error ends it, unless {@code .bail} is off. It ends the session only if that is on. */
    public void runScript(Script script) throws IOException {
        boolean temporary = failures.bail() == Failures.Bail.AUTO;
        if (temporary) {
            stopAtFirstError();
        }
        try {
            script.feed();
            runPending();
        } finally {
            if (temporary) {
                failures.bail(Failures.Bail.AUTO);
            }
        }
    }

    /** Returns why a write outside the session may not run now, or null if it may. */
    public @Nullable String whyNoSeparateWrite() {
        if (backend.isInTransaction() || failures.lostTransaction()) {
            return "it can't be part of a transaction. COMMIT or ROLLBACK first.";
        }
        return failures.holdsWrites()
                ? "it may depend on an earlier write that failed. Type .continue to let writes run again."
                : null;
    }

    @Override
    public void statement(String sql, int line) throws IOException {
        if (sql.isEmpty() || !isLoggedIn()) {
            return;
        }
        if (!backend.dialect().isSettled() && !findDialect(sql, line)) {
            return;
        }
        dialects.beforeStatement(sql);
        Statement given = parameters.bind(Statement.of(sql));
        TypedStatement typed =
                backend.isPostgresql() ? TypedStatement.ofPostgresql(given, line) : TypedStatement.of(given, line);
        boolean beginsLine = last == null || last.endsLine();
        last = typed;
        backend.add(new QueuedInput(typed, beginsLine));
        if (!typed.parsed().control().isNone()) {
            runPending(); // a COMMIT that waits would keep the write lock
        }
        dialects.afterStatement(typed);
    }

    /** Returns whether the statement can run. If the node can't tell in which dialect, that is the statement's failure. */
    private boolean findDialect(String sql, int line) throws IOException {
        TypedStatement typed = TypedStatement.ofPostgresql(Statement.of(sql), line);
        runPending();
        if (isOver() || !failures.mayRun(typed)) {
            return true;
        }
        try {
            out.flush(); // it may take long
            dialects.following(
                    () -> backend.dialect().beforeStatement(typed.parsed().onlyReads()));
            return true;
        } catch (ReplicaException | SqlFailure e) {
            wasInTransaction = false;
            new QueuedInput(typed, true).report(e);
            return false;
        }
    }

    /** Whether the client may run statements. If not, the session ends, as whatever follows would be refused as well. */
    private boolean isLoggedIn() throws IOException {
        String missing = host.missingLogin();
        if (missing != null && !isOver()) {
            out.error(missing + " Nothing was done; the session ends.");
            settings.quit = true;
        }
        return !settings.quit;
    }

    /** Runs the pending statements. Call this before waiting for input; until then more statements may join them. */
    public void runPending() throws IOException {
        backend.flush();
        last = null;
    }

    /** Prints what was thrown in the place of an answer. */
    private static void report(Throwable thrown, ResultSink sink) throws IOException {
        if (thrown instanceof ReplicaException failure) {
            sink.failed(ErrorCode.of(failure), String.valueOf(thrown.getMessage()));
        } else if (thrown instanceof SqlFailure failure) {
            sink.failed(failure.code(), String.valueOf(thrown.getMessage()));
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
        out.notice(String.format(Locale.ROOT, "Time: %.3f ms\n", (System.nanoTime() - startNanos) / 1e6));
    }

    @Override
    public void command(String command, int line) throws IOException {
        runPending();
        DotCommand typed = DotCommand.of(command);
        if (isOver() || (typed.needsLogin() && !isLoggedIn())) {
            return;
        }
        ResultPrinter printer = new ResultPrinter(out, line);
        boolean timed = settings.timer;
        startNanos = System.nanoTime();
        try {
            dotCommands.dispatch(typed, printer);
            dialect(); // a login may have shown it
        } catch (RuntimeException | OutOfMemoryError e) {
            report(e, printer);
        }
        out.commandAnswered();
        if (timed) {
            printTime();
        }
        if (printer.hasFailed()) {
            failures.failed(TypedStatement.of(Statement.of(command), line), printer.code(), "", false);
        }
    }

    @Override
    public void unreadable(String problem, String text, int line) throws IOException {
        runPending();
        if (!isOver()) {
            new ResultPrinter(out, line).failed(SqlErrors.REFUSED, problem);
            failures.failed(
                    TypedStatement.of(Statement.of(text), line), SqlErrors.REFUSED, problem, backend.isInTransaction());
        }
    }

    @Override
    public void lineEnded(boolean withinStatement) throws IOException {
        char lineEnd = withinStatement ? Prompt.WITHIN_STATEMENT : Prompt.BETWEEN_STATEMENTS;
        if (last != null && backend.hasPending()) {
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
    public boolean hasFiles() {
        return host.hasFiles();
    }

    @Override
    public boolean isOver() {
        return settings.quit || failures.endsSession() || host.isStopping();
    }

    /** Runs the pending statements, and writes the session's closing messages. */
    public void end() throws IOException {
        runPending();
        if (backend.isInTransaction()) {
            out.notice("the transaction was rolled back because the session ended without COMMIT\n");
        }
        out.notice(failures.count());
    }

    /** Whether an error has ended the session, because {@code .bail} is on. */
    public boolean hasBailed() {
        return failures.endsSession();
    }

    /** A typed statement, which prints its answer and the prompts after it, as if it had come alone. */
    private final class QueuedInput implements QueuedStatement {

        private final TypedStatement typed;
        private final boolean beginsLine;
        private final TransactionControl control;
        private final ResultPrinter printer;
        private boolean hasRows;
        /** Whether it is a failed savepoint statement, after which a transaction should still be open. */
        private boolean failedAsSavepoint;

        QueuedInput(TypedStatement typed, boolean beginsLine) {
            this.typed = typed;
            this.beginsLine = beginsLine;
            control = typed.parsed().control();
            printer = new ResultPrinter(out, typed.line());
        }

        @Override
        public ParsedStatement parsed() {
            return typed.parsed();
        }

        @Override
        public Statement given() {
            return typed.given();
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
                String notice = failures.notRun(typed, backend.isInTransaction());
                if (notice != null) {
                    printer.failed(SqlErrors.REFUSED, notice);
                }
                printPrompts();
                return false;
            }
            // The driver refuses to commit what it has aborted, with the error that the application would get.
            boolean commits = failures.commits(control) && !backend.driver().isAborted();
            String whyNotCommitted = commits ? failures.whyNotCommitted() : null;
            if (whyNotCommitted != null) {
                backend.rollBack();
                printer.failed(SqlErrors.REFUSED, whyNotCommitted);
            } else if (failures.lostTransaction() && control.ends()) {
                failures.succeeded(control);
                out.confirm("OK\n");
            } else {
                out.flush(); // it may take long
                wasInTransaction = backend.isInTransaction();
                startNanos = System.nanoTime();
                return true;
            }
            followTransaction();
            return false;
        }

        @Override
        public void columns(List<Column> columns) throws IOException {
            hasRows = !columns.isEmpty();
            printer.columns(columns);
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            printer.row(values);
        }

        @Override
        public void endOfRows() throws IOException {
            printer.endOfRows();
            if (!hasRows && SqlHead.of(typed.given().sql()).verb().equals("VACUUM")) {
                out.confirm(VACUUM_DOES_NOTHING);
            }
            succeeded();
            if (hasRows) {
                out.flush(); // the next statement may take long
            }
        }

        @Override
        public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
            printer.changed(rowsAffected, lastInsertRowid);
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
            printer.failed(code, message);
            failures.failed(typed, code, message, failureSpoilsCommit());
            failedAsSavepoint = wasInTransaction && control.isSavepoint() && !failures.commits(control);
            answered();
        }

        /** A later COMMIT must roll back after a failure within a transaction, or of the statement that opens one. */
        private boolean failureSpoilsCommit() {
            if (control.isNone() || control.isSavepoint()) {
                return wasInTransaction;
            }
            return !wasInTransaction && control.opens();
        }

        @Override
        public boolean report(Throwable thrown) throws IOException {
            QueryShell.report(thrown, this);
            return true;
        }

        private void answered() throws IOException {
            out.statementAnswered();
            if (settings.timer) {
                printTime();
            }
            followTransaction();
            printPrompts();
        }

        /** Notes that the transaction has ended, if none is open after this statement. */
        private void followTransaction() {
            if (backend.isInTransaction()) {
                return;
            }
            if (expectsTransaction()) {
                failures.transactionLost();
            } else if (!control.isNone()) {
                failures.transactionEnded();
            }
        }

        /** Whether the statements after this one were written for an open transaction. */
        private boolean expectsTransaction() {
            if (control.isNone()) {
                return wasInTransaction;
            }
            return control.isBegin() || failedAsSavepoint;
        }

        private void printPrompts() throws IOException {
            prompt.writeAfter(typed);
            if (typed.endsLine()) {
                failures.lineEnded();
            }
        }
    }
}
