package io.lightraft.sql.transaction.statement;

/** What an attempt to run a statement has shown, if it gave no result. */
public enum Finding {
    NONE,
    /** A reader can't run it: it needs the transaction's writes, or a state in which nothing is applied. */
    NEEDS_WRITER,
    /** SQLite would choose rowids for it that a replay could not get again. */
    UNRESERVABLE_ROWIDS,
    /** It was stopped, because it took a whole budget by itself. */
    TOO_SLOW,
    /** It is a query that is too slow, and can't run on copies of its tables either. */
    NOT_COPYABLE,
    /** It needs a replay for which the budget has no room. */
    REPLAY_TOO_LONG,

    /** Its {@link Rehearsal} has shown all that a run on the leader would. */
    REHEARSED,
    /** Its {@link Rehearsal} has left a doubt, which only a run can settle. */
    NOT_REHEARSED,
    /** It has FOR UPDATE, but no table. */
    NO_TABLE_TO_LOCK
}
