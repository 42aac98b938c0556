package io.lightraft.sql.transaction.replay;

/**
 * The states of a {@link TransactionRecord}: how its writes are logged, and where they can be replayed.
 *
 * <pre>
 * SERIALIZABLE ──► SERIALIZABLE_MIGRATION ──► SERIALIZABLE_PINNED
 *      └───────────────────────────────────────────▲
 *
 * WRITE_SET ──► STATEMENTS ──► MIGRATION ──► PINNED
 *     │             └──────────────────────────▲
 *     └──► ONLY_WRITE
 * </pre>
 *
 * <p>ROLLBACK TO returns a READ COMMITTED record to the state that it had at the savepoint. The record checks each move, and
 * these invariants after every statement:
 *
 * <ul>
 * <li>A serializable record has no rows, no savepoints and no locked tables. A pinned one keeps nothing for a replay.
 * <li>A write set has locked no table for a write, and only a write set gets changed rows.
 * <li>Its steps, reads and savepoints refer only to statements that its log has.
 * </ul>
 */
public enum RecordState {
    /** It records its statements and their answers. The shared writer can replay them. */
    SERIALIZABLE,
    /** It has also changed the schema, so a replay needs the write lock, and relies on the locks of {@code SchemaLocks}. */
    SERIALIZABLE_MIGRATION,
    /** It can't be replayed, for example because it has read too much. It keeps its connection until it ends. */
    SERIALIZABLE_PINNED,
    /** It locks rows, and has logged all its writes as rows. The shared writer can put them back. */
    WRITE_SET,
    /**
     * A write could not be logged as rows, so that one and all later ones lock tables, and are logged as statements. A replay
     * needs the write lock: it may create TEMP objects, which no other transaction may see.
     */
    STATEMENTS,
    /** Like {@link #STATEMENTS}, but it has changed the schema, and relies on the locks of {@code SchemaLocks}. */
    MIGRATION,
    /** It has become too large to replay. It keeps the write lock until it ends, and its writes ignore the locks of others. */
    PINNED,
    /** It is one large write in auto-commit mode, which has locked its tables. That is logged as a statement, and never replayed. */
    ONLY_WRITE;

    /** Whether a move is legal. {@link TransactionRecord} makes no other, except back to a savepoint. */
    boolean mayBecome(RecordState next) {
        return switch (next) {
            case SERIALIZABLE, WRITE_SET -> false;
            case SERIALIZABLE_MIGRATION -> this == SERIALIZABLE;
            case SERIALIZABLE_PINNED -> this == SERIALIZABLE || this == SERIALIZABLE_MIGRATION;
            case STATEMENTS, ONLY_WRITE -> this == WRITE_SET;
            case MIGRATION -> this == STATEMENTS;
            case PINNED -> this == STATEMENTS || this == MIGRATION;
        };
    }

    /** Whether ROLLBACK TO may return to a state, which is so if moves can have led from there to this one. */
    boolean mayReturnTo(RecordState saved) {
        return !isSerializable() && (saved == this || saved == WRITE_SET || saved.mayBecome(this));
    }

    boolean isSerializable() {
        return this == SERIALIZABLE || this == SERIALIZABLE_MIGRATION || this == SERIALIZABLE_PINNED;
    }

    /** Whether it can be replayed at all. Its transaction can then give up the write lock while it waits. */
    public boolean canWait() {
        return this != SERIALIZABLE_PINNED && this != PINNED && this != ONLY_WRITE;
    }

    public boolean isMigration() {
        return this == SERIALIZABLE_MIGRATION || this == MIGRATION;
    }

    /** Whether its transaction may give up the write lock for good, and continue as a concurrent one. */
    public boolean canLendLock() {
        return canWait() && !isMigration();
    }

    /** Whether it can be replayed, but only by a holder of the write lock. */
    public boolean replaysNeedWriteLock() {
        return this == STATEMENTS || isMigration();
    }

    /** Whether it is at READ COMMITTED, but no longer logs its writes as rows. */
    public boolean logsStatements() {
        return !isSerializable() && this != WRITE_SET;
    }

    /** Whether it has locked all the rows or tables that it changes. */
    public boolean hasAllItsLocks() {
        return !isSerializable() && this != PINNED;
    }
}
