package io.lightraft.jdbc;

import io.lightraft.jdbc.TransactionModes.Block;
import io.lightraft.jdbc.TransactionModes.Chosen;
import io.lightraft.jdbc.postgres.SessionVariables;
import io.lightraft.jdbc.postgres.TransactionCommand;
import io.lightraft.jdbc.postgres.TransactionCommand.Begin;
import io.lightraft.jdbc.postgres.TransactionCommand.End;
import io.lightraft.jdbc.postgres.TransactionCommand.Modes;
import io.lightraft.jdbc.postgres.TransactionCommand.OfSavepoint;
import io.lightraft.jdbc.postgres.TransactionCommand.SavepointUse;
import io.lightraft.jdbc.postgres.TransactionCommand.SetSession;
import io.lightraft.jdbc.postgres.TransactionCommand.SetTransaction;
import io.lightraft.jdbc.transaction.Transaction;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Gives a connection's transactions PostgreSQL's rules. Above all, an error that the program gets aborts its transaction.
 * A node undoes only the failed statement, which lets the driver recover from the failures of its own steps.
 */
final class PostgresTransactions {

    interface Sending {
        void send(String sql) throws SQLException;
    }

    /** @param transaction its {@link Transaction#number} */
    private record Abort(long transaction, SQLException cause) {}

    private final DriverSession session;
    private final Transaction transaction;
    private final TransactionModes modes;
    private final SessionVariables variables;
    private final LongConsumer beforeRollback;
    private volatile Optional<Abort> abort = Optional.empty();

    /** The transaction of the program's last statement. A COMMIT that fails has ended it, and aborts no other. */
    private volatile long ofLastStatement;

    /** The last transaction whose rollback may lose something that the program expects to be committed. */
    private volatile long withWork = -1;

    /** @param beforeRollback gets the number of a transaction that is about to roll back to a savepoint */
    PostgresTransactions(DriverSession session, SessionVariables variables, LongConsumer beforeRollback) {
        this.variables = variables;
        this.beforeRollback = beforeRollback;
        this.session = session;
        transaction = session.transaction;
        modes = session.modes;
    }

    /** Call it before each of the program's statements but a {@link TransactionCommand}. */
    void beforeStatement() throws SQLException {
        ofLastStatement = transaction.number();
        Optional<SQLException> cause = causeOfAbort();
        if (cause.isPresent()) {
            mayHaveWork();
            throw aborted(
                    "The current transaction is aborted, and runs no statement until you roll it back, or back to a savepoint.",
                    cause.get());
        }
    }

    /** Call it after each statement that has succeeded. */
    void succeeded() {
        if (transaction.hasWritten()) {
            mayHaveWork();
        }
    }

    /** Call it before the statements of a batch or a text, of which some may succeed while another fails. */
    void mayHaveWork() {
        withWork = transaction.number();
    }

    /** Notes that the program gets an error from its last statement. */
    void failed(SQLException cause) {
        failedIn(ofLastStatement, cause);
    }

    /** Like {@link #failed}, for a statement of the transaction with this number, which may have ended since. */
    void failedIn(long number, SQLException cause) {
        if (number == transaction.number()
                && isInTransaction()
                && causeOfAbort().isEmpty()) {
            abort = Optional.of(new Abort(number, cause));
        }
    }

    private Optional<SQLException> causeOfAbort() {
        return abort.filter(last -> last.transaction == transaction.number()).map(Abort::cause);
    }

    private static SQLException aborted(String message, SQLException cause) {
        return new SQLException(message + " The error was: " + cause.getMessage(), SqlStates.FAILED_TRANSACTION, cause);
    }

    boolean isAborted() {
        return causeOfAbort().isPresent();
    }

    boolean isInTransaction() {
        return !AllOrNothing.needsTransaction(session);
    }

    /** A transaction begins on a node only with its first statement. */
    private boolean hasBegun() {
        return transaction.state() != Transaction.State.NONE;
    }

    /**
     * JDBC's commit. Libraries catch the error of a transaction's only write and then commit, which PostgreSQL's driver allows.
     * That loses nothing, so it is no error here either.
     */
    void commit() throws SQLException {
        if (isAborted() && withWork != transaction.number()) {
            rollback();
        } else {
            commitUnlessAborted();
        }
    }

    private void commitUnlessAborted() throws SQLException {
        Optional<SQLException> cause = causeOfAbort();
        if (cause.isPresent()) {
            rollback();
            throw aborted("The transaction was rolled back, because one of its statements had failed.", cause.get());
        }
        long number = transaction.number();
        try {
            session.commit();
        } catch (SQLException e) {
            variables.rollBack(number);
            session.rollback(); // a transaction that was lost has not ended yet
            throw e;
        }
    }

    void rollback() {
        variables.rollBack(transaction.number());
        session.rollback();
    }

    /**
     * Makes the following statements of a text one transaction, unless they are in one. After the text's own COMMIT they
     * are in none, even if auto-commit is off.
     *
     * @param first the number of the transaction in which the text began
     */
    void beginImplicitly(long first) {
        if (!isInTransaction() || (first != transaction.number() && modes.block() == Block.NONE)) {
            modes.enter(Block.IMPLICIT);
        }
    }

    /** Runs the statements of a text, which {@link #beginImplicitly}. */
    void runText(AllOrNothing.Work statements) throws SQLException {
        try {
            statements.run();
            if (modes.block() == Block.IMPLICIT) {
                commitUnlessAborted();
            }
        } finally {
            if (modes.block() == Block.IMPLICIT) {
                rollback();
            }
        }
    }

    /** @param written the statement that it is */
    void run(TransactionCommand command, String written, Sending node) throws SQLException {
        ofLastStatement = transaction.number();
        if (command instanceof End end) {
            end(end);
            return;
        } else if (command instanceof OfSavepoint savepoint) {
            useSavepoint(savepoint, node);
            return;
        }
        beforeStatement();
        if (command instanceof SetSession set) {
            modes.chooseForSession(set.modes(), hasBegun());
        } else if (command instanceof SetTransaction set) {
            if (isInTransaction()) { // otherwise PostgreSQL only warns
                choose(set.modes());
            }
        } else if (command instanceof Begin begin) {
            modes.enter(Block.EXPLICIT);
            choose(begin.modes());
        } else {
            if (!hasBegun()) {
                node.send(written);
            }
            modes.enter(Block.EXPLICIT);
        }
    }

    private void choose(Modes wanted) throws SQLException {
        Chosen old = modes.current();
        Chosen chosen = old.with(wanted);
        if (hasBegun() && (chosen.isolation() != old.isolation() || chosen.readOnly() != old.readOnly())) {
            throw new SQLException(
                    "Cannot change the modes of a transaction that has run a statement. Set them first.",
                    SqlStates.ACTIVE_TRANSACTION);
        }
        modes.chooseForTransaction(chosen);
    }

    private void end(End end) throws SQLException {
        if (end.chains()) {
            requireBlock("AND CHAIN");
        }
        Chosen chosen = modes.current();
        if (end.commits()) {
            commitUnlessAborted();
        } else {
            rollback();
        }
        if (end.chains()) {
            modes.enter(Block.EXPLICIT);
            modes.chooseForTransaction(chosen);
        }
    }

    private void useSavepoint(OfSavepoint savepoint, Sending node) throws SQLException {
        requireBlock("A savepoint");
        if (savepoint.use() == SavepointUse.ROLL_BACK) {
            beforeRollback.accept(transaction.number());
        } else {
            beforeStatement();
        }
        node.send(savepoint.sqlite());
        variables.follow(savepoint);
        abort = Optional.empty();
    }

    private void requireBlock(String what) throws SQLException {
        if (!isInTransaction()) {
            throw new SQLException(
                    what + " needs a transaction. Write BEGIN first, or turn auto-commit off.",
                    SqlStates.NO_ACTIVE_TRANSACTION);
        }
    }
}
