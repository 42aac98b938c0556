package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.hrana.TransactionState;
import io.lightraft.jdbc.resend.Risk;
import io.lightraft.jdbc.text.SqlKind;
import io.lightraft.jdbc.transaction.Transaction;
import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs several statements in as few requests as possible, up to the first that fails. For one use. */
final class Batch {

    /** The size at which a batch is split into several requests. Well below what a node accepts. */
    private static final long MAX_CHARS = 8 << 20;

    /** What a value takes in JSON, besides its text. */
    private static final int CHARS_PER_VALUE = 40;

    /** BEGIN, COMMIT and ROLLBACK. */
    private static final int TRANSACTION_STEPS = 3;

    /** The index of the first statement in a request that starts with the driver's BEGIN. */
    private static final int STEP_AFTER_BEGIN = 1;

    private final DriverSession session;
    private final Transaction transaction;
    private final List<BoundStatement> statements;
    private final List<SqlKind> kinds;
    private final Call call;

    /** The outcomes of the statements that have succeeded, in order. */
    private final List<Outcome> outcomes = new ArrayList<>();

    private @Nullable ServerError failure;

    Batch(DriverSession session, List<BoundStatement> statements, Call call) {
        this.session = session;
        this.statements = statements;
        this.call = call;
        transaction = session.transaction;
        kinds = statements.stream().map(BoundStatement::kind).toList();
    }

    /** Returns the outcomes of the statements that have taken effect, also after a failure. */
    List<Outcome> outcomes() {
        int control = kinds.subList(0, outcomes.size()).lastIndexOf(SqlKind.CONTROL);
        // A node runs BEGIN … COMMIT as one write, which a failure undoes as a whole.
        boolean wasUndone = failure != null
                && control >= 0
                && statements.get(control).parsed().firstWord().equals("BEGIN")
                && !transaction.isOpen();
        return wasUndone ? outcomes.subList(0, control) : outcomes;
    }

    /** Runs the statements of one SQL string. Outside a transaction, each commits by itself. */
    List<Outcome> runScript() throws SQLException {
        session.enter();
        try {
            if (session.isReadOnly() && session.isAutoCommit() && !onlyReads(kinds)) {
                throw new SQLException(
                        "A read-only connection runs several statements in one string only if all are queries.",
                        SqlStates.READ_ONLY_TRANSACTION);
            }
            int beforeEnd = statementsBeforeEnd();
            if (beforeEnd > 0 && needsBegin()) {
                sendScript(
                        beforeEnd); // on their own, because a request with BEGIN may be resent, so it must not commit
            }
            sendScript(statements.size());
            return outcomes;
        } finally {
            session.leave();
        }
    }

    private boolean needsBegin() {
        return !session.isAutoCommit() && !transaction.isOpen();
    }

    /** Counts the statements before the first COMMIT or ROLLBACK. Returns 0 if there is none, or a BEGIN precedes it. */
    private int statementsBeforeEnd() {
        int control = kinds.indexOf(SqlKind.CONTROL);
        boolean ends =
                control >= 0 && !statements.get(control).parsed().firstWord().equals("BEGIN");
        return ends ? control : 0;
    }

    /** Sends the script's statements that have not run yet, up to the given index, and throws if one fails. */
    private void sendScript(int end) throws SQLException {
        int start = outcomes.size();
        List<SqlKind> part = kinds.subList(start, end);
        boolean onlyReads = onlyReads(part);
        SqlKind control = transactionControl(part);
        boolean begins = needsBegin() && control != SqlKind.CONTROL;
        SqlKind access = onlyReads ? SqlKind.READ : SqlKind.WRITE;
        session.beforeStatement(access);
        List<String> texts = statements.stream().map(BoundStatement::sql).toList();
        announceFirstBegin(texts.subList(start, end));
        boolean startsInTransaction = begins || transaction.isOpen();

        SqlKind strongest = part.contains(SqlKind.LOCKING_READ) ? SqlKind.LOCKING_READ : access;
        TransactionState state = send(end, begins, strongest, riskOfScript(onlyReads, control != null));

        transaction.updateFromNode(state, control, failure);
        session.sender.settings.remember(texts.subList(start, outcomes.size()), startsInTransaction);
        throwFailure();
    }

    private static boolean onlyReads(List<SqlKind> part) {
        return part.stream().allMatch(kind -> kind == SqlKind.READ);
    }

    /** Returns the kind of the statements that may begin or end a transaction, or null if there are none. */
    private @Nullable SqlKind transactionControl(List<SqlKind> part) {
        return Stream.of(SqlKind.CONTROL, SqlKind.SAVEPOINT)
                .filter(kind -> part.contains(kind) && transaction.isChangedBy(kind))
                .findFirst()
                .orElse(null);
    }

    private void announceFirstBegin(List<String> texts) {
        texts.stream()
                .filter(sql -> SqlKind.firstWord(sql).matches("BEGIN|SAVEPOINT"))
                .findFirst()
                .ifPresent(transaction::willControl);
    }

    private Risk riskOfScript(boolean onlyReads, boolean controlsTransaction) {
        if (transaction.isOpen()) {
            return controlsTransaction ? Risk.COMMITS : Risk.IN_TRANSACTION;
        }
        return onlyReads ? Risk.NONE : Risk.SEPARATE_WRITES;
    }

    /** Runs a JDBC batch. Outside a transaction, a batch of writes is applied completely or not at all. */
    List<Outcome> runBatch() throws BatchUpdateException {
        session.enter();
        boolean autoCommits = session.isAutoCommit() && transaction.state() == Transaction.State.NONE;
        boolean onlyWrites = kinds.stream().allMatch(kind -> kind == SqlKind.WRITE);
        try {
            if (!onlyWrites) {
                runOneByOne();
            } else if (!statements.isEmpty()) {
                runWrites(autoCommits);
            }
            return outcomes;
        } catch (SQLException e) {
            if (autoCommits && transaction.state() != Transaction.State.NONE) {
                session.rollback();
            }
            if (autoCommits && onlyWrites) {
                outcomes.clear(); // the statements before the failure were rolled back too
            }
            long[] counts = outcomes.stream().mapToLong(Outcome::changedRows).toArray();
            BatchUpdateException failed =
                    new BatchUpdateException(e.getMessage(), e.getSQLState(), e.getErrorCode(), counts, e);
            if (e instanceof SQLTransactionRollbackException) {
                failed.setNextException(e); // Spring knows a lock timeout only by this class
            }
            throw failed;
        } finally {
            session.leave();
        }
    }

    private void runWrites(boolean autoCommits) throws SQLException {
        session.beforeStatement(SqlKind.WRITE);
        if (autoCommits && fitsOneRequest() && !session.isReadOnly()) {
            runAsOneWrite();
        } else {
            runInTransaction();
        }
        if (autoCommits && transaction.isOpen()) {
            session.commit();
        }
    }

    /** Runs each statement on its own. For a batch with a PRAGMA or VACUUM, which may not work inside a transaction. */
    private void runOneByOne() throws SQLException {
        for (BoundStatement statement : statements) {
            if (statement.kind().isRead()) {
                throw new SQLException("A batch cannot contain a query: " + statement.sql(), SqlStates.QUERY_IN_BATCH);
            }
            outcomes.add(session.execute(statement, Rows.ALL, call));
        }
    }

    private boolean fitsOneRequest() {
        return statements.stream().mapToLong(Batch::chars).sum() < MAX_CHARS;
    }

    private static long chars(BoundStatement statement) {
        long chars = statement.sql().length();
        for (Object value : statement.values()) {
            chars += CHARS_PER_VALUE;
            if (value instanceof String text) {
                chars += text.length();
            } else if (value instanceof byte[] bytes) {
                chars += bytes.length * 4L / 3; // as Base64
            }
        }
        return chars;
    }

    private void runAsOneWrite() throws SQLException {
        List<Step> steps = new ArrayList<>(statements.size() + TRANSACTION_STEPS);
        steps.add(new Step(When.ALWAYS, session.isReadCommitted() ? "BEGIN" : "BEGIN IMMEDIATE"));
        statements.forEach(statement -> steps.add(statement.step(When.AFTER_SUCCESS)));
        steps.add(new Step(When.AFTER_SUCCESS, "COMMIT"));
        steps.add(new Step(When.AFTER_FAILURE, "ROLLBACK"));
        read(session.sender.send(steps, Risk.ATOMIC_WRITE, call), STEP_AFTER_BEGIN, statements.size());
        throwFailure();
    }

    private void runInTransaction() throws SQLException {
        int end = 0;
        while (end < statements.size()) {
            end = endOfRequest(end);
            TransactionState state = send(end, !transaction.isOpen(), SqlKind.WRITE, Risk.IN_TRANSACTION);
            transaction.updateFromNode(state, null, failure);
            throwFailure();
        }
    }

    /** Returns the index after the last statement of a request that starts at the given one. */
    private int endOfRequest(int start) {
        int end = start;
        long size = 0;
        while (end < statements.size() && size < MAX_CHARS) {
            size += chars(statements.get(end));
            end++;
        }
        return end;
    }

    /**
     * Sends the statements that have not run yet, up to the given index, in one request.
     *
     * @return the state of the transaction after them
     */
    private TransactionState send(int end, boolean begins, SqlKind access, Risk risk) throws SQLException {
        List<BoundStatement> part = statements.subList(outcomes.size(), end);
        List<Step> steps = new ArrayList<>(part.size());
        for (BoundStatement statement : part) {
            When when = begins || !steps.isEmpty() ? When.AFTER_SUCCESS : When.ALWAYS;
            steps.add(statement.step(when));
        }

        try {
            ReplyReader reply =
                    begins ? session.begin(steps, part.get(0).parsed(), call) : session.sender.send(steps, risk, call);
            transaction.willRun(access);
            return read(reply, begins ? STEP_AFTER_BEGIN : 0, part.size());
        } catch (SQLException e) {
            session.endTransactionIfStreamBroke(risk, e);
            throw e;
        }
    }

    /**
     * Reads a reply to its end. The steps that the driver has added around the statements give no outcome.
     *
     * @param firstStep the step of the first statement
     * @return the state of the transaction after the statements
     */
    private TransactionState read(ReplyReader reply, int firstStep, int count) throws SQLException {
        try {
            do {
                int index = reply.step() - firstStep;
                Outcome outcome = readStep(reply);
                ServerError error = reply.error();
                boolean isStatement = index >= 0 && index < count;
                if (error == null && isStatement) {
                    outcomes.add(outcome);
                } else if (error != null && failure == null) {
                    failure = error;
                }
            } while (reply.nextStep());
            return reply.transactionState();
        } catch (IOException e) { // in a transaction or for reads; the answer to other writes is received in full first
            throw transaction.isOpen() ? Errors.lost(e) : Errors.notDone(e);
        }
    }

    private static Outcome readStep(ReplyReader reply) throws IOException {
        List<Column> columns = reply.columns();
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (@Nullable Object[] row = reply.nextRow(); row != null; row = reply.nextRow()) {
            rows.add(row);
        }
        Rows result = columns.isEmpty() ? null : new Rows(columns, rows);
        return new Outcome(result, reply.changedRows(), reply.insertedRowid());
    }

    private void throwFailure() throws SQLException {
        if (failure != null) {
            throw Errors.of(failure, call);
        }
    }
}
