package io.lightraft.sql.transaction.lock;

/** How something is locked. The first four are PostgreSQL's, weakest first. On a table they stand for all its rows. */
public enum LockMode {
    /** Keeps a row from being deleted, and its unique keys from changing. A foreign key takes it on its parent. */
    KEY_SHARE,
    SHARE,
    NO_KEY_UPDATE,
    UPDATE,
    /** FOR UPDATE in a serializable transaction, on a table. Those share it, as the database lock keeps them apart. */
    SERIALIZABLE,
    /** Keeps others from locking any more of a table. It waits for nobody, and they keep what they have. */
    REMAINING_ROWS;

    /** Whether a request in this mode has to wait for a holder in the other. */
    public boolean waitsFor(LockMode held) {
        return switch (this) {
            case KEY_SHARE -> held != KEY_SHARE && held != SHARE && held != NO_KEY_UPDATE;
            case SHARE -> held != KEY_SHARE && held != SHARE;
            case NO_KEY_UPDATE -> held != KEY_SHARE;
            case UPDATE -> true;
            case SERIALIZABLE -> held != SERIALIZABLE;
            case REMAINING_ROWS -> false;
        };
    }

    /** Whether a holder in this mode gains nothing from the other. */
    boolean includes(LockMode other) {
        return this == other || (compareTo(UPDATE) <= 0 && compareTo(other) > 0);
    }
}
