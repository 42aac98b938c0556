package io.lightraft.sql.transaction.lock;

import org.jspecify.annotations.Nullable;

/**
 * What can be locked.
 *
 * @param table in lower case
 * @param index the name of the unique index; empty for other kinds
 * @param id the rowid, or a hash of the key. Keys with the same hash only wait for each other needlessly
 */
public record LockKey(Kind kind, String table, String index, long id) {
    public enum Kind {
        TABLE,
        ROW,
        UNIQUE_KEY
    }

    public static LockKey ofTable(String table) {
        return new LockKey(Kind.TABLE, table, "", 0);
    }

    public static LockKey ofRow(String table, long id) {
        return new LockKey(Kind.ROW, table, "", id);
    }

    public static LockKey ofUniqueKey(String table, String index, long hash) {
        return new LockKey(Kind.UNIQUE_KEY, table, index, hash);
    }

    /** Whether it stands for a whole table, rather than for one row or key. */
    public boolean isTable() {
        return kind == Kind.TABLE;
    }

    /** Returns what all keys have in common that differ from this one only in their ids. */
    LockKey space() {
        return withId(0);
    }

    boolean hasSpaceOf(LockKey other) {
        return kind == other.kind && table.equals(other.table) && index.equals(other.index);
    }

    LockKey withId(long newId) {
        return newId == id ? this : new LockKey(kind, table, index, newId);
    }

    // A record's own methods are slow until they are optimized, and each statement compares dozens of keys.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LockKey key && id == key.id && hasSpaceOf(key);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * (31 * kind.hashCode() + table.hashCode()) + index.hashCode()) + Long.hashCode(id);
    }

    @Override
    public String toString() {
        return switch (kind) {
            case TABLE -> "table " + table;
            case ROW -> "row " + id + " of table " + table;
            case UNIQUE_KEY -> "a new key in index " + index + " of table " + table;
        };
    }
}
