package io.lightraft.sql.command;

/** A statement of an interactive transaction, recorded with the clock and the seed that it ran with. */
public record RecordedStatement(Statement statement, Moment moment) {

    /** The clock (milliseconds since 1970 UTC) and the seed of one statement. */
    public record Moment(long clockMillis, long seed) {}
}
