package io.lightraft.sql.schema;

/**
 * A row of {@code sqlite_schema}.
 *
 * @param table the table or view that an index or a trigger is on; for others, their own name
 * @param rootPage 0 for views, triggers and virtual tables. It is valid only for the file that it was read from
 * @param sql the CREATE statement; empty for an index that a constraint implies
 */
public record SchemaObject(Type type, String name, String table, int rootPage, String sql) {

    public enum Type {
        TABLE,
        INDEX,
        VIEW,
        TRIGGER
    }

    public boolean isTableOrView() {
        return type == Type.TABLE || type == Type.VIEW;
    }

    /** Whether it is a table that is not virtual. */
    public boolean isStoredTable() {
        return type == Type.TABLE && rootPage > 0;
    }

    public boolean isVirtualTable() {
        return type == Type.TABLE && rootPage == 0;
    }
}
