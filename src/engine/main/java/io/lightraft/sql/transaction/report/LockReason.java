package io.lightraft.sql.transaction.report;

/** Why a transaction takes the write lock. The names appear in reports and metrics. */
public enum LockReason {
    BEGIN_IMMEDIATE("it began with BEGIN IMMEDIATE"),
    FIRST_WRITE("it writes, and is not concurrent"),
    FOR_UPDATE("it ran a query with FOR UPDATE"),
    HEAVY_WRITE("it is a write that is too heavy for one log entry"),
    SCHEMA_CHANGE("a statement changes more than rows, such as the schema"),
    GENERATED_ROWIDS("an INSERT generates rowids that can't be reserved"),
    UNREPEATABLE_WRITE("a write can't be logged as rows"),

    TOO_MANY_ROWS("it writes too many rows to lock each"),
    SLOW_STATEMENT("a statement is too slow to run beside other transactions"),
    REPLAY_BUDGET("it has become too large to replay"),
    LOW_DISK_SPACE("the disk is almost full, so its COMMIT must show that it needs no space");

    private final String explanation;

    LockReason(String explanation) {
        this.explanation = explanation;
    }

    /** Completes "The transaction took the write lock because". */
    public String explanation() {
        return explanation;
    }
}
