package io.lightraft.sql.transaction.lock;

/**
 * What can be locked.
 *
 * @param table in lower case
 * @param index the name of the unique index; empty for other kinds
 * @param id the rowid, or a hash of the unique key. Keys with the same hash only wait for each other needlessly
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

    public static LockKey ofRow(String table, long rowid) {
        return new LockKey(Kind.ROW, table, "", rowid);
    }

    public static LockKey ofUniqueKey(String table, String index, long hash) {
        return new LockKey(Kind.UNIQUE_KEY, table, index, hash);
    }

    public boolean isTable() {
        return kind == Kind.TABLE;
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
