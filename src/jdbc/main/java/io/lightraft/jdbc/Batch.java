package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.resend.Risk;
import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a JDBC batch. Outside a transaction, a batch of writes is applied completely or not at all. A very large batch
 * is split into several requests.
 */
final class Batch {

    /** The size at which a batch is split into several requests. Well below what a node accepts. */
    private static final long MAX_CHARS = 8 << 20;

    private final DriverSession session;
    private final List<BoundStatement> statements;
    private final Call call;
    private final List<Outcome> outcomes = new ArrayList<>();

    Batch(DriverSession session, List<BoundStatement> statements, Call call) {
        this.session = session;
        this.statements = statements;
        this.call = call;
    }

    /** Runs the batch and returns the outcome of each statement. */
    List<Outcome> run() throws SQLException {
        session.enter();
        try {
            return runLocked();
        } finally {
            session.leave();
        }
    }

    private List<Outcome> runLocked() throws SQLException {
        boolean alone = session.isAutoCommit() && session.transaction.state() == Transaction.State.NONE;
        boolean together = statements.stream().allMatch(statement -> SqlKind.of(statement.sql()) == SqlKind.WRITE);
        try {
            if (!together) {
                oneByOne();
            } else if (!statements.isEmpty()) {
                session.beforeStatement(SqlKind.WRITE);
                long chars = statements.stream().mapToLong(Batch::chars).sum();
                if (alone && chars < MAX_CHARS && !session.isReadOnly()) {
                    asOneWrite();
                } else {
                    inTransaction();
                }
                if (alone && session.transaction.isOpen()) {
                    session.commit();
                }
            }
            return outcomes;
        } catch (SQLException e) {
            if (alone && session.transaction.state() != Transaction.State.NONE) {
                session.rollback();
            }
            throw failure(e, alone && together);
        }
    }

    /**
     * Wraps a failure in the exception that JDBC specifies for batches.
     *
     * @param undone whether the statements before the failure were rolled back too
     */
    private BatchUpdateException failure(SQLException e, boolean undone) {
        long[] counts = undone
                ? new long[0]
                : outcomes.stream().mapToLong(Outcome::changedRows).toArray();
        return new BatchUpdateException(e.getMessage(), e.getSQLState(), e.getErrorCode(), counts, e);
    }

    /** Runs each statement on its own. For a batch with a PRAGMA or VACUUM, which may not work inside a transaction. */
    private void oneByOne() throws SQLException {
        for (BoundStatement statement : statements) {
            if (SqlKind.of(statement.sql()).isRead()) {
                throw new SQLException("A batch cannot contain a query: " + statement.sql(), "07005");
            }
            outcomes.add(session.execute(statement, Rows.ALL, call));
        }
    }

    private static long chars(BoundStatement statement) {
        long chars = statement.sql().length();
        for (Object value : statement.values()) {
            chars += 40
                    + (value instanceof String text
                            ? text.length()
                            : value instanceof byte[] bytes ? bytes.length * 4L / 3 : 0);
        }
        return chars;
    }

    private void asOneWrite() throws SQLException {
        List<Step> steps = new ArrayList<>(statements.size() + 3);
        steps.add(new Step(When.ALWAYS, "BEGIN IMMEDIATE"));
        statements.forEach(statement -> steps.add(statement.step(When.AFTER_SUCCESS)));
        steps.add(new Step(When.AFTER_SUCCESS, "COMMIT"));
        steps.add(new Step(When.AFTER_FAILURE, "ROLLBACK"));
        ReplyReader reply = session.sender.send(steps, Risk.ATOMIC_WRITE, call);
        addOutcomes(reply, 1, statements.size());
    }

    private void inTransaction() throws SQLException {
        Map<String, Integer> stored = new HashMap<>();
        int next = 0;
        while (next < statements.size()) {
            List<Step> steps = new ArrayList<>();
            boolean begins = !session.transaction.isOpen();
            long size = 0;
            int first = next;
            while (next < statements.size() && (next == first || size < MAX_CHARS)) {
                BoundStatement statement = statements.get(next++);
                When when = begins || next - 1 > first ? When.AFTER_SUCCESS : When.ALWAYS;
                Integer id = stored.get(statement.sql());
                steps.add(id == null ? statement.step(when) : Step.stored(when, id, statement.values()));
                size += chars(statement);
            }
            steps.add(Step.AUTOCOMMIT_PROBE);
            ReplyReader reply = begins
                    ? session.begin(steps, statements.get(first).sql(), call)
                    : session.sender.send(steps, Risk.IN_TRANSACTION, call);
            addOutcomes(reply, begins ? 1 : 0, next - first);
            if (next < statements.size()) {
                store(stored);
            }
        }
    }

    /** Stores the SQL of the last statement on the node, so that later requests don't repeat it for each row. */
    private void store(Map<String, Integer> stored) throws SQLException {
        String sql = statements.get(statements.size() - 1).sql();
        if (stored.isEmpty()) {
            try {
                session.sender.stream().store(0, sql, call);
                stored.put(sql, 0);
            } catch (IOException e) {
                throw Errors.lost(String.valueOf(e.getMessage()), e);
            }
        }
    }

    private void addOutcomes(ReplyReader reply, int firstStep, int count) throws SQLException {
        CollectedResults answers = new CollectedResults();
        try {
            answers.read(reply, firstStep, count);
        } catch (IOException e) {
            throw broken(e);
        }
        outcomes.addAll(answers.outcomes);
        ServerError failure = answers.failure;
        if (session.transaction.isOpen()) {
            session.transaction.updateFromNode(!answers.noTransaction, null, failure);
        }
        if (failure != null) {
            throw Errors.of(failure);
        }
    }

    /**
     * Marks the transaction as lost because its reply broke off. Outside a transaction this can't happen: the reply to
     * a batch that commits by itself is received in full first.
     */
    private SQLException broken(IOException e) {
        SQLException lost = Errors.lost(String.valueOf(e.getMessage()), e);
        session.endTransactionIfStreamBroke(Risk.IN_TRANSACTION, lost);
        return lost;
    }
}
