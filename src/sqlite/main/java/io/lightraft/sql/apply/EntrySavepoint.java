package io.lightraft.sql.apply;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.SessionCounts;
import java.sql.SQLException;

/**
 * The savepoint around a statement, or around an atomic command. After a failure it must be ended or rolled back before
 * anything else runs: that is the only way to learn whether the transaction still exists.
 */
final class EntrySavepoint {

    static final String BEGIN = "SAVEPOINT _lightraft_entry";
    static final String ROLLBACK_TO = "ROLLBACK TO _lightraft_entry";
    static final String RELEASE = "RELEASE _lightraft_entry";

    private final SessionCounts counts;
    private final Rules rules;

    EntrySavepoint(SessionCounts counts, Rules rules) {
        this.counts = counts;
        this.rules = rules;
    }

    /** Begins the savepoint of the statement with that number. */
    void begin(int number) throws TransactionLost, SQLException {
        runOrBlame(BEGIN, number - 1);
    }

    void release(int number) throws TransactionLost, SQLException {
        runOrBlame(RELEASE, number);
    }

    /**
     * Runs a savepoint statement, and blames a failure on statement number {@code blamed}. A full-text index writes a
     * statement's changes only when the next savepoint begins or the statement's own ends. So if the index's tables are
     * inconsistent, it is that statement that failed.
     */
    private void runOrBlame(String savepoint, int blamed) throws TransactionLost, SQLException {
        try {
            counts.runSavepointStatement(savepoint);
        } catch (SQLException e) {
            boolean precedesFirstStatement = blamed < 0;
            if (precedesFirstStatement || !rules.blamesStatementsForFullTextErrors() || !SqlErrors.isDeterministic(e)) {
                throw e;
            }
            throw new TransactionLost(blamed, SqlErrors.failed(e));
        }
    }

    /** Ends the savepoint after a failure, and keeps what SQLite has not undone itself. */
    void releaseAfter(int number, StatementResult.Failed failure) throws TransactionLost, SQLException {
        afterFailure(RELEASE, number, failure);
    }

    /** Undoes everything since the savepoint began. The savepoint remains. */
    void rollBackAfter(int number, StatementResult.Failed failure) throws TransactionLost, SQLException {
        afterFailure(ROLLBACK_TO, number, failure);
    }

    private void afterFailure(String savepoint, int number, StatementResult.Failed failure)
            throws TransactionLost, SQLException {
        try {
            counts.runSavepointStatement(savepoint);
        } catch (SQLException e) {
            if (SqlErrors.isMissingSavepoint(e)) {
                throw new TransactionLost(number, failure);
            }
            throw e;
        }
    }
}
