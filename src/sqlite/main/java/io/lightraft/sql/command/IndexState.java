package io.lightraft.sql.command;

import java.util.List;

/** The state in which a {@link Command.BuildIndex} has left its index. The names are part of the running hash. */
public enum IndexState {
    MISSING,
    UNFINISHED,
    FINISHED;

    public StatementResult asResult() {
        return new StatementResult.Rows(List.of(new Column("state", null)), List.of(List.of(name())));
    }

    /** Reads what {@link #asResult} has returned. */
    public static IndexState of(StatementResult result) {
        return valueOf(
                String.valueOf(((StatementResult.Rows) result).rows().get(0).get(0)));
    }
}
