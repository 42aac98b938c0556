package io.lightraft.sql.transaction.replay;

/** What an attempt to run a statement has shown, if it gave no result. */
public enum Finding {
    NONE,
    /** It reads tables that the transaction or others have written since the last replay. */
    INPUTS_CHANGED,
    /** It has a locking clause that a reader can't carry out. */
    NEEDS_WRITER,
    /** SQLite would choose rowids for it that a replay could not get again. */
    UNRESERVABLE_ROWIDS,
    /** It was stopped, because it took a whole budget by itself. */
    TOO_SLOW,
    /** It could write other rows or values on a later state. */
    UNREPEATABLE_WRITE,
    /** It names a table that the transaction's triggers have written. */
    WRITTEN_BY_TRIGGERS,
    /** It writes more rows than may be locked. */
    TOO_MANY_ROWS,
    /** It has FOR UPDATE, but no table. */
    NO_TABLE_TO_LOCK
}
