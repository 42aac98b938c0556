package io.lightraft.sql.apply;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.guard.Rowids;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/** The statements that fail without being run: refused ones, and those that rolled back an earlier attempt. */
final class KnownFailures {

    private final WriteConnection writer;
    private final RefusedStatements refused;
    private Map<Integer, StatementResult.Failed> rollbacks = Map.of();

    KnownFailures(WriteConnection writer) {
        this.writer = writer;
        refused = RefusedStatements.read(writer);
    }

    /**
     * Sets the failures that have rolled back earlier attempts, by the number of their statement. One that turns out
     * to come from a full disk is removed from the map.
     */
    void expectRollbacks(Map<Integer, StatementResult.Failed> failures) {
        rollbacks = failures;
    }

    boolean rollsBack(int number) {
        return rollbacks.containsKey(number);
    }

    /** Whether a statement only failed on a long text, and can run after {@link StatementRunner#takeLongTexts}. */
    boolean needsLongTexts(int number) {
        return !rollbacks.isEmpty() && StatementRunner.LONG_TEXTS.equals(rollbacks.get(number));
    }

    /**
     * Checks a statement that is about to run. Returns the failure to report instead, if any.
     *
     * @throws SQLException if it failed because the disk is full. That is forgotten, so the next attempt runs it
     */
    Optional<StatementResult.Failed> check(Statement statement, int number) throws SQLException {
        StatementResult.Failed refusal = refused.refusal(statement);
        if (refusal != null) {
            return Optional.of(refusal);
        }
        StatementResult.Failed earlier = rollbacks.get(number);
        if (earlier == null || needsLongTexts(number)) {
            return Optional.empty();
        }
        if (earlier.code() != SqlErrors.FULL) {
            return Optional.of(earlier);
        }
        if (Rowids.takesFromSequence(writer.connection(), statement.sql())) {
            return Optional.of(CommandExecutor.SEQUENCE_EXHAUSTED);
        }
        rollbacks.remove(number);
        throw StatementErrors.diskFull();
    }
}
