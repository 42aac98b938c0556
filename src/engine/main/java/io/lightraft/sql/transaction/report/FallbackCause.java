package io.lightraft.sql.transaction.report;

/**
 * Why a READ COMMITTED transaction can't log a write as rows. It then <i>falls back</i>: it takes the write lock, and logs
 * statements. The names appear in reports, in metrics and in {@code docs/limits.md}.
 */
public enum FallbackCause {
    NOT_ONLY_ROWS("it changes the schema or the statistics, or has a TEMP object"),
    VIRTUAL_TABLE("it writes a virtual table whose rows can't be logged, such as an R-tree, FTS3 or FTS4"),
    FULL_TEXT_COMMAND("it gives FTS5 a command, or writes an FTS5 index that has no content of its own"),
    SYSTEM_TABLE("it writes one of SQLite's own tables"),
    SEQUENCE_RESET("it lowers or removes a counter in sqlite_sequence, or finds one that is malformed"),
    PRAGMA_FUNCTION("a write reads a pragma_ function"),
    NESTED_JSON("an INSERT of several or selected rows passes their JSON to another JSON function"),
    SKIPPED_ROW("an INSERT generates a key for a row that a NOT NULL constraint then skips"),
    LONG_PATTERN("a write has a very long LIKE or GLOB pattern"),
    UNSUPPORTED_TABLE("it writes a table whose definition doesn't allow logging its rows"),
    INVALID_SCHEMA("a foreign key or trigger of a table that it writes refers to something that is missing"),
    ROW_TOO_LARGE("it writes a row that exceeds the limits on lengths or columns"),
    TEMPORARY_FILE("the leader failed to write its rows to a temporary file"),
    DISK_SPACE(LockReason.LOW_DISK_SPACE, "the leader's disk has no room to keep its rows"),
    TOO_MANY_LOCKS(LockReason.TOO_MANY_ROWS, "it writes too many rows to lock each"),
    TOO_MANY_BYTES(LockReason.TOO_MANY_ROWS, "its rows are larger than transactionBytes"),
    HEAP_SPACE(LockReason.TOO_MANY_ROWS, "its writes have nearly filled the leader's heap");

    private final LockReason reason;
    private final String explanation;

    FallbackCause(String explanation) {
        this(LockReason.UNREPEATABLE_WRITE, explanation);
    }

    FallbackCause(LockReason reason, String explanation) {
        this.reason = reason;
        this.explanation = explanation;
    }

    /** Returns the coarser reason under which the write lock is counted. */
    public LockReason reason() {
        return reason;
    }

    /** Completes "The transaction took the write lock because". */
    public String explanation() {
        return explanation;
    }
}
