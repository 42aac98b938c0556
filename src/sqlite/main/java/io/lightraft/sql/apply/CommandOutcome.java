package io.lightraft.sql.apply;

import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.AppliedState;
import java.util.List;

/** What became of a command, its results, and the values that its session sees afterwards. */
record CommandOutcome(Kind kind, List<StatementResult> results, long lastInsertRowid, long rowsAffected) {

    enum Kind {
        /** Its statements ran now, and their changes are kept. */
        RAN,
        /** It has results without running a statement, for example those stored under its idempotency key. */
        ANSWERED,
        /** Nothing was done; it has to run on the leader first. */
        TOO_HEAVY,
        /** It is a transaction that no longer gives the results that its client saw. The caller must roll back. */
        CONFLICT
    }

    static CommandOutcome ran(List<StatementResult> results, StatementResult.Changed counts) {
        return new CommandOutcome(Kind.RAN, results, counts.lastInsertRowid(), counts.rowsAffected());
    }

    /** The outcome of a command that leaves the session as it was. */
    static CommandOutcome answered(List<StatementResult> results, AppliedState from) {
        return unchanged(Kind.ANSWERED, results, from);
    }

    static CommandOutcome tooHeavy(AppliedState from) {
        return unchanged(Kind.TOO_HEAVY, List.of(StatementRunner.TOO_HEAVY), from);
    }

    static CommandOutcome conflict(AppliedState from) {
        return conflict(Replay.CONFLICT, from);
    }

    static CommandOutcome conflict(StatementResult.Failed failure, AppliedState from) {
        return unchanged(Kind.CONFLICT, List.of(failure), from);
    }

    private static CommandOutcome unchanged(Kind kind, List<StatementResult> results, AppliedState from) {
        return new CommandOutcome(kind, results, from.lastInsertRowid(), from.rowsAffected());
    }

    boolean ran() {
        return kind == Kind.RAN;
    }

    /** Whether the command is not to be tried again, so that its results are stored under its idempotency key. */
    boolean isFinal() {
        return kind == Kind.RAN || kind == Kind.ANSWERED;
    }
}
