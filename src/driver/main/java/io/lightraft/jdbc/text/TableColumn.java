package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.TimeForm;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * A column of a table or view.
 *
 * @param hasDefault whether SQLite may fill it by itself, with a value that the driver has not converted
 */
public record TableColumn(
        String table,
        String name,
        DeclaredType type,
        boolean isGenerated,
        boolean hasDefault,
        Declaration declaration) {

    public TableColumn(String table, String name, DeclaredType type, boolean isGenerated, boolean hasDefault) {
        this(table, name, type, isGenerated, hasDefault, Declaration.NONE);
    }

    /** Looks up tables and views. */
    public interface Catalog {

        /** Returns all columns in order, or none if there is no such table. */
        List<TableColumn> columns(String table) throws SQLException;

        /** Like {@link #columns}. A cache that lacks one of the names can tell that it is out of date. */
        default List<TableColumn> columnsIncluding(String table, List<String> names) throws SQLException {
            return columns(table);
        }

        /** Returns the CREATE statements of a table or view, and of its indexes. */
        default List<String> definitions(String table) throws SQLException {
            return List.of();
        }

        /** Resolves the names of a tree in these tables, as SQLite does. */
        default Names names(SyntaxTree tree) {
            return names(tree, Dialect.SQLITE);
        }

        default Names names(SyntaxTree tree, Dialect dialect) {
            return new Names(
                    tree,
                    table -> columns(table).stream().map(TableColumn::name).toList(),
                    dialect);
        }

        /** Returns the tree of a view's definition. Empty for a table. */
        default Optional<SyntaxTree> view(String name) throws SQLException {
            for (String definition : definitions(name)) {
                if (definition.startsWith("CREATE VIEW")) {
                    return SyntaxTree.parse(definition, Dialect.SQLITE);
                }
            }
            return Optional.empty();
        }

        /** Returns the SQL of a column's default. */
        default String defaultOf(TableColumn column) throws SQLException {
            return "NULL";
        }

        /** Returns the form in which a column holds UUIDs. */
        default UuidForm uuidForm(TableColumn column) throws SQLException {
            return UuidForm.ofDeclaredType(column.type.name());
        }

        /** Returns the form in which a table's column holds times. */
        default TimeForm timeForm(TableColumn column) throws SQLException {
            return TimeForm.TEXT;
        }
    }

    public static TableColumn undeclared(String table, String name) {
        return new TableColumn(table, name, DeclaredType.of(null), /* isGenerated= */ false, /* hasDefault= */ false);
    }

    /** Returns this column as if it were declared with another type. */
    public TableColumn as(DeclaredType other) {
        return new TableColumn(table, name, other, isGenerated, hasDefault, declaration);
    }

    @Override
    public String toString() {
        return table + "." + name;
    }
}
