package io.lightraft.sql.apply;

import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.AppliedState;
import java.util.List;

/**
 * The results of a command, and the values that its session sees afterwards.
 *
 * @param ran whether its statements ran now, and their changes are kept
 */
record CommandOutcome(List<StatementResult> results, long lastInsertRowid, long rowsAffected, boolean ran) {

    /** The outcome of a command that leaves the session as it was. */
    static CommandOutcome of(List<StatementResult> results, AppliedState from) {
        return new CommandOutcome(results, from.lastInsertRowid(), from.rowsAffected(), false);
    }

    /**
     * Whether the only result is the given marker, {@link Replay#CONFLICT} or {@link StatementRunner#TOO_HEAVY}.
     * Nothing was done then.
     */
    boolean is(StatementResult.Failed special) {
        return results.size() == 1 && results.get(0) == special;
    }
}
