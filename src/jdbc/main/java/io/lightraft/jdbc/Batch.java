package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.resend.Risk;
import io.lightraft.jdbc.text.SqlKind;
import io.lightraft.jdbc.transaction.Transaction;
import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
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

    /** Runs the statements of one SQL string. Outside a transaction, each commits by itself. */
    List<Outcome> runScript() throws SQLException {
        session.enter();
        try {
            boolean reads = kinds.stream().allMatch(kind -> kind == SqlKind.READ);
            SqlKind change = transactionControl();
            boolean begins = !session.isAutoCommit() && !transaction.isOpen() && change != SqlKind.CONTROL;
            if (session.isReadOnly() && session.isAutoCommit() && !reads) {
                throw new SQLException(
                        "A read-only connection runs several statements in one string only if all are queries.",
                        "25006");
            }
            SqlKind access = reads ? SqlKind.READ : SqlKind.WRITE;
            session.beforeStatement(access);
            List<String> texts = statements.stream().map(BoundStatement::sql).toList();
            announceFirstBegin(texts);
            boolean wasOpen = transaction.isOpen();
            SqlKind strongest = kinds.contains(SqlKind.LOCKING_READ) ? SqlKind.LOCKING_READ : access;
            boolean isOpen = send(texts.size(), begins, strongest, riskOfScript(reads, change != null));
            transaction.updateFromNode(isOpen, change, failure);
            session.sender.settings.remember(texts.subList(0, outcomes.size()), begins || wasOpen);
            throwFailure();
            return outcomes;
        } finally {
            session.leave();
        }
    }

    /** Returns the kind of the script's statements that may begin or end a transaction, or null if it has none. */
    private @Nullable SqlKind transactionControl() {
        return Stream.of(SqlKind.CONTROL, SqlKind.SAVEPOINT)
                .filter(kind -> kinds.contains(kind) && transaction.isChangedBy(kind))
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
                oneByOne();
            } else if (!statements.isEmpty()) {
                session.beforeStatement(SqlKind.WRITE);
                if (autoCommits && fitsOneRequest() && !session.isReadOnly()) {
                    asOneWrite();
                } else {
                    inTransaction();
                }
                if (autoCommits && transaction.isOpen()) {
                    session.commit();
                }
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
            throw new BatchUpdateException(e.getMessage(), e.getSQLState(), e.getErrorCode(), counts, e);
        } finally {
            session.leave();
        }
    }

    /** Runs each statement on its own. For a batch with a PRAGMA or VACUUM, which may not work inside a transaction. */
    private void oneByOne() throws SQLException {
        for (BoundStatement statement : statements) {
            if (statement.kind().isRead()) {
                throw new SQLException("A batch cannot contain a query: " + statement.sql(), "07005");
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

    private void asOneWrite() throws SQLException {
        List<Step> steps = new ArrayList<>(statements.size() + 3);
        steps.add(new Step(When.ALWAYS, "BEGIN IMMEDIATE"));
        statements.forEach(statement -> steps.add(statement.step(When.AFTER_SUCCESS)));
        steps.add(new Step(When.AFTER_SUCCESS, "COMMIT"));
        steps.add(new Step(When.AFTER_FAILURE, "ROLLBACK"));
        read(session.sender.send(steps, Risk.ATOMIC_WRITE, call), 1, statements.size());
        throwFailure();
    }

    private void inTransaction() throws SQLException {
        for (int end = 0; end < statements.size(); ) {

            for (long size = 0; end < statements.size() && size < MAX_CHARS; end++) {
                size += chars(statements.get(end));
            }
            boolean isOpen = send(end, !transaction.isOpen(), SqlKind.WRITE, Risk.IN_TRANSACTION);
            transaction.updateFromNode(isOpen, null, failure);
            throwFailure();
        }
    }

    /**
     * Sends the statements that have not run yet, up to the given index, in one request.
     *
     * @return whether a transaction is open after them
     */
    private boolean send(int end, boolean begins, SqlKind access, Risk risk) throws SQLException {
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
            return read(reply, begins ? 1 : 0, part.size());
        } catch (SQLException e) {
            session.endTransactionIfStreamBroke(risk, e);
            throw e;
        }
    }

    /**
     * Reads a reply to its end. The steps that the driver has added around the statements give no outcome.
     *
     * @param firstStep the step of the first statement
     * @return false if the node reported that no transaction is open after the statements
     */
    private boolean read(ReplyReader reply, int firstStep, int count) throws SQLException {
        try {
            do {
                int index = reply.step() - firstStep;
                List<Column> columns = reply.columns();
                List<@Nullable Object[]> rows = new ArrayList<>();
                for (@Nullable Object[] row = reply.nextRow(); row != null; row = reply.nextRow()) {
                    rows.add(row);
                }
                ServerError error = reply.error();
                if (error != null && failure == null) {
                    failure = error;
                } else if (error == null && index >= 0 && index < count) {
                    outcomes.add(new Outcome(
                            columns.isEmpty() ? null : new Rows(columns, rows),
                            reply.changedRows(),
                            reply.insertedRowid()));
                }
            } while (reply.nextStep());
            return reply.isInTransaction();
        } catch (IOException e) { // in a transaction or for reads; the answer to other writes is received in full first
            throw transaction.isOpen() ? Errors.lost(e) : Errors.notDone(e);
        }
    }

    private void throwFailure() throws SQLException {
        if (failure != null) {
            throw Errors.of(failure);
        }
    }
}
