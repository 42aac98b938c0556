package io.lightraft.sql.command;

import java.util.List;

/** The state in which a {@link Command.BuildIndex} has left its index. The names are part of the running hash. */
public enum IndexState {
    MISSING,
    UNFINISHED,
    FINISHED,
    /** Further steps remove the rest of the helper indexes. */
    MISSING_WITH_HELPERS,
    FINISHED_WITH_HELPERS;

    public boolean isFinished() {
        return this == FINISHED || this == FINISHED_WITH_HELPERS;
    }

    /** Whether the build is over, except that some of its helpers are left. */
    public boolean needsCleanup() {
        return this == MISSING_WITH_HELPERS || this == FINISHED_WITH_HELPERS;
    }

    public StatementResult asResult() {
        return new StatementResult.Rows(List.of(new Column("state", null)), List.of(List.of(name())));
    }

    /** Reads what {@link #asResult} has returned. */
    public static IndexState of(StatementResult result) {
        return valueOf(
                String.valueOf(((StatementResult.Rows) result).rows().get(0).get(0)));
    }
}
