package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.transaction.Transaction;
import java.sql.SQLException;

/** Runs several requests for what the program sees as one write. */
final class AllOrNothing {

    interface Work {
        void run() throws SQLException;
    }

    private static final String SAVEPOINT = "lightraft_all_or_nothing";

    private AllOrNothing() {}

    /** Whether each request would commit by itself. */
    static boolean needsTransaction(DriverSession session) {
        return session.isAutoCommit() && session.transaction.state() == Transaction.State.NONE;
    }

    static void run(DriverSession session, Call call, Work work) throws SQLException {
        if (needsTransaction(session)) {
            inTransaction(session, work);
        } else {
            inSavepoint(session, call, work);
        }
    }

    private static void inTransaction(DriverSession session, Work work) throws SQLException {
        session.modes.enter(TransactionModes.Block.IMPLICIT);
        try {
            work.run();
            session.commit();
        } finally {
            session.rollback(); // does nothing after the commit
        }
    }

    private static void inSavepoint(DriverSession session, Call call, Work work) throws SQLException {
        session.execute(BoundStatement.ofDriver("SAVEPOINT " + SAVEPOINT), 0, call);
        try {
            work.run();
        } catch (SQLException e) {
            try {
                session.execute(BoundStatement.ofDriver("ROLLBACK TO " + SAVEPOINT), 0, session.call(0));
            } catch (SQLException lost) {
                e.addSuppressed(lost);
            }
            throw e;
        }
        session.execute(BoundStatement.ofDriver("RELEASE " + SAVEPOINT), 0, call);
    }
}
