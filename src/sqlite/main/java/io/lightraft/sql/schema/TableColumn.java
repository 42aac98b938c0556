package io.lightraft.sql.schema;

import io.lightraft.sql.text.SchemaText;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A column of a table or view.
 *
 * @param type as declared; empty if there is none
 * @param declaredDefault as written; null if there is none
 * @param keyPosition its place in the primary key, from 1; 0 if it is not in it
 */
public record TableColumn(
        String name, String type, boolean notNull, @Nullable String declaredDefault, int keyPosition, Kind kind) {

    public enum Kind {
        ORDINARY,
        /** A virtual table's column that {@code *} leaves out. */
        HIDDEN,
        /** Generated whenever it is read. */
        VIRTUAL,
        /** Generated when its row is written. */
        STORED
    }

    /** Returns those of a table's columns that are in its primary key, in the key's order. */
    public static List<TableColumn> primaryKey(List<TableColumn> columns) {
        return columns.stream()
                .filter(column -> column.keyPosition > 0)
                .sorted(Comparator.comparingInt(TableColumn::keyPosition))
                .toList();
    }

    public boolean generated() {
        return kind == Kind.VIRTUAL || kind == Kind.STORED;
    }

    /** Returns its default as an expression; null if it has none. */
    public @Nullable String defaultSql() {
        return declaredDefault == null ? null : SchemaText.defaultValue(declaredDefault);
    }

    /** Returns the default of a NOT NULL column as written, which REPLACE stores instead of NULL; otherwise null. */
    public @Nullable String nullReplacement() {
        return notNull ? declaredDefault : null;
    }
}
