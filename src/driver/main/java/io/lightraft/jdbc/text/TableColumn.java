package io.lightraft.jdbc.text;

import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.SQLException;
import java.util.List;

/** A column of a table or view. */
public record TableColumn(String table, String name, DeclaredType type, boolean isGenerated) {

    /** Looks up tables and views. */
    public interface Catalog {

        /** Returns all columns in order, or none if there is no such table. */
        List<TableColumn> columns(String table) throws SQLException;

        /** Like {@link #columns}. A cache that lacks one of the names can tell that it is out of date. */
        default List<TableColumn> columnsIncluding(String table, List<String> names) throws SQLException {
            return columns(table);
        }

        /** Returns the form in which a column holds UUIDs. */
        default UuidForm uuidForm(TableColumn column) throws SQLException {
            return UuidForm.ofDeclaredType(column.type.name());
        }
    }

    static TableColumn undeclared(String table, String name) {
        return new TableColumn(table, name, DeclaredType.of(null), /* isGenerated= */ false);
    }

    @Override
    public String toString() {
        return table + "." + name;
    }
}
