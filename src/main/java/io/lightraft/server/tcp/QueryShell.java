package io.lightraft.server.tcp;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.tcp.table.Ansi;
import io.lightraft.server.tcp.table.TableWriter;
import io.lightraft.sql.ParsedStatement;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.ArrayList;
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

    /** How many statements are held back to run together; the engine decides which of them are one entry of the log. */
    private static final int MAX_PENDING = 500;

    private static final int MAX_PENDING_CHARS = 1 << 20;

    private interface Request {
        void send() throws IOException;
    }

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
    /** Statements that have arrived and have not run yet. */
    private final List<TypedStatement> pending = new ArrayList<>();

    private int pendingChars;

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
        if (!typed.parsed().control().isNone()) {
            runPending();
            if (!isOver()) {
                runControl(typed);
            }
            return;
        }
        pending.add(typed);
        pendingChars += sql.length();
        if (pending.size() == MAX_PENDING || pendingChars > MAX_PENDING_CHARS) {
            runPending();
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
        int next = 0;
        while (next < pending.size() && !isOver()) {
            if (failures.mayRun(pending.get(next))) {
                boolean alone = settings.timer || failures.holdsWrites();
                next += runTogether(pending.subList(next, alone ? next + 1 : pending.size()));
            } else {
                skip(pending.get(next++));
            }
        }
        pending.clear();
        pendingChars = 0;
    }

    /** Runs a transaction control statement, such as BEGIN, COMMIT or SAVEPOINT. */
    private void runControl(TypedStatement typed) throws IOException {
        TransactionControl control = typed.parsed().control();
        boolean ends = control.ends();
        if (failures.lostTransaction() && !ends && !control.isBegin()) {
            skip(typed);
            return;
        }
        String reason = failures.commits(control) ? failures.whyNotCommitted() : null;
        if (reason != null) {
            engine.close(session);
            new TableWriter(out, typed.line()).error(reason);
        } else if (failures.lostTransaction() && ends) {
            failures.succeeded(control);
            out.write("OK\n");
        } else {
            runTogether(List.of(typed));
        }
        if (!session.isInTransaction()) {
            if (control.isBegin()) {
                failures.transactionLost();
            } else {
                failures.transactionEnded();
            }
        }
    }

    /**
     * Runs statements together, and returns how many were answered. Those after a failure may be left unanswered, as
     * they may not be meant to run.
     */
    private int runTogether(List<TypedStatement> typed) throws IOException {
        out.flush(); // these may take long
        AnswerPrinter answers = new AnswerPrinter(typed);
        answer(() -> engine.runLines(session, lines(typed), settings.readOptions(), answers), answers);
        if (typed.get(0).parsed().control().isNone() && answers.inTransaction && !session.isInTransaction()) {
            failures.transactionLost();
        }
        answered(typed.get(answers.count - 1));
        return answers.count;
    }

    /** Groups statements by lines. A line ends at its first failure; with {@code .bail on} all of them do. */
    private List<List<ParsedStatement>> lines(List<TypedStatement> typed) {
        List<List<ParsedStatement>> lines = new ArrayList<>();
        boolean begins = true;
        for (TypedStatement each : typed) {
            if (begins) {
                lines.add(new ArrayList<>());
            }
            lines.get(lines.size() - 1).add(each.parsed());
            begins = each.endsLine() && failures.bail() != Failures.Bail.ON;
        }
        return lines;
    }

    private void skip(TypedStatement typed) throws IOException {
        String told = failures.notRun(typed, session.isInTransaction());
        if (told != null) {
            new TableWriter(out, typed.line()).error(told);
        }
        answered(typed);
    }

    private void answered(TypedStatement typed) throws IOException {
        prompt.writeAfter(typed, session.isInTransaction());
        if (typed.endsLine()) {
            failures.lineEnded();
        }
    }

    /** Runs a request, and reports any failure to the sink as its answer. */
    private void answer(Request request, ResultSink sink) throws IOException {
        boolean timed = settings.timer;
        long startNanos = System.nanoTime();
        try {
            request.send();
        } catch (ReplicaException.OutcomeUnknown e) {
            sink.failed(SqlErrors.OUTCOME_UNKNOWN, String.valueOf(e.getMessage()));
        } catch (ReplicaException e) {
            sink.failed(SqlErrors.NOT_DONE, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.error("A statement failed in a way that is not the statement's fault", e);
            sink.failed(SqlErrors.OUTCOME_UNKNOWN, "internal error (" + e + "). The node's log says more.");
        } catch (OutOfMemoryError e) {
            // Usually caused by a few huge values, which are free again now. Neither session nor node has to end.
            LOG.error("A statement needed more memory than there is: {}", e.getMessage());
            sink.failed(
                    SqlErrors.OUTCOME_UNKNOWN,
                    "the result needs more memory than this node has now. Ask for less of it at once.");
        }
        if (timed) {
            out.write(String.format(Locale.ROOT, "Time: %.3f ms\n", (System.nanoTime() - startNanos) / 1e6));
        }
    }

    @Override
    public void command(String command, int line) throws IOException {
        runPending();
        if (isOver() || DotCommands.needsLogin(command) && !isLoggedIn()) {
            return;
        }
        TableWriter table = new TableWriter(out, line);
        answer(() -> dotCommands.dispatch(command, table), table);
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
        if (pending.isEmpty() && !isOver()) {
            if (!withinStatement) {
                failures.lineEnded();
            }
            prompt.write(lineEnd);
        } else if (!pending.isEmpty()) {
            pending.get(pending.size() - 1).lineEnds().append(lineEnd);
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
            out.write("the transaction is rolled back, as the session ends without its COMMIT\n");
        }
        out.write(failures.count());
        if (failures.endsSession()) {
            out.write(Ansi.error("the session ends at its first error, as .bail is on."));
        }
    }

    /**
     * Prints the answers to statements that run together, with prompts in between, as if they were typed one by one.
     */
    private final class AnswerPrinter implements ResultSink {

        private final List<TypedStatement> typed;
        /** Whether a transaction was open before these statements. */
        private final boolean inTransaction = session.isInTransaction();

        private @Nullable TableWriter open;
        private boolean hasRows;
        private int count;

        AnswerPrinter(List<TypedStatement> typed) {
            this.typed = typed;
        }

        private TableWriter table() throws IOException {
            TableWriter table = open;
            if (table == null) {
                if (count > 0) {
                    prompt.writeAfter(typed.get(count - 1), inTransaction);
                }
                table = new TableWriter(out, typed.get(count).line());
                open = table;
            }
            return table;
        }

        private void succeeded() {
            open = null;
            TransactionControl control = typed.get(count).parsed().control();
            if (!control.isNone()) {
                failures.succeeded(control);
            } else if (inTransaction) {
                failures.succeeded(typed.get(count));
            }
            count++;
        }

        @Override
        public void columns(List<Column> columns) throws IOException {
            hasRows = !columns.isEmpty();
            table().columns(columns);
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            table().row(values);
        }

        @Override
        public void endOfRows() throws IOException {
            table().endOfRows();
            succeeded();
            if (hasRows) {
                out.flush(); // the next statement may take long
            }
        }

        @Override
        public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
            table().changed(rowsAffected, lastInsertRowid);
            succeeded();
        }

        @Override
        public void failed(int code, String message) throws IOException {
            table().failed(code, message);
            TransactionControl control = typed.get(count).parsed().control();
            // A BEGIN or COMMIT that fails leaves no transaction whose COMMIT could be held up.
            boolean spoils =
                    control.isNone() || control.isSavepoint() ? inTransaction : !inTransaction && control.opens();
            failures.failed(typed.get(count), code, message, spoils);
            open = null;
            count++;
        }
    }
}
