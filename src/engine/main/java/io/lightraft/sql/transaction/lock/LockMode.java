package io.lightraft.sql.transaction.lock;

/** How something is locked. The first four are PostgreSQL's, weakest first. On a table they stand for all its rows. */
public enum LockMode {
    /** Keeps a row from being deleted, and its unique keys from changing. A foreign key takes it on its parent. */
    KEY_SHARE,
    SHARE,
    NO_KEY_UPDATE,
    UPDATE,
    /** FOR UPDATE in a serializable transaction, on a table. Those share it, as the write lock keeps them apart. */
    SERIALIZABLE,
    /** Keeps others from locking any more of a table. It waits for nobody, and they keep what they have. */
    REMAINING_ROWS,
    /** Like UPDATE, on a table in which a write has changed, or a query has asked for, rows that nobody can name. */
    UNKNOWN_ROWS,
    /** Like SHARE, on a table that such a write reads. */
    READ_ROWS,
    /** On a table or view that a transaction depends on. Only {@link #DEFINE} waits for it. */
    USE,
    /** What a change of the schema takes on a table or view. */
    DEFINE;

    /** Whether a request in this mode has to wait for a holder in the other. */
    public boolean waitsFor(LockMode held) {
        if (held == USE) {
            return this == DEFINE;
        }
        boolean onlyReads = held == KEY_SHARE || held == SHARE || held == READ_ROWS;
        return switch (this) {
            case KEY_SHARE -> !onlyReads && held != NO_KEY_UPDATE;
            case SHARE, READ_ROWS -> !onlyReads;
            case NO_KEY_UPDATE -> held != KEY_SHARE;
            case UPDATE, UNKNOWN_ROWS -> true;
            case DEFINE -> held != SERIALIZABLE; // the write lock orders those two
            case SERIALIZABLE -> held != this;
            case REMAINING_ROWS -> false;
            case USE -> held == DEFINE;
        };
    }

    /** Whether a holder in this mode gains nothing from the other. */
    boolean includes(LockMode other) {
        return this == other
                || (compareTo(UPDATE) <= 0 && compareTo(other) > 0)
                || (this == UNKNOWN_ROWS && other == READ_ROWS);
    }
}
