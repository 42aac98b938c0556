package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** A program's statement with the meanings of its names, and the types of its expressions and parameters. */
record Binding(
        SyntaxTree tree,
        Names names,
        CatalogTypes columns,
        Types types,
        BaseColumns bases,
        TableColumn.Catalog catalog) {

    /** Returns empty for a text that the grammar doesn't have. */
    static Optional<Binding> of(ParsedSql sql, TableColumn.Catalog catalog, ParameterTypes parameters)
            throws SQLException {
        SyntaxTree tree = sql.tree(Dialect.POSTGRESQL).orElse(null);
        if (tree == null) {
            return Optional.empty();
        }
        Names names = catalog.names(tree, Dialect.POSTGRESQL);
        CatalogTypes columns = new CatalogTypes(catalog);
        return Optional.of(new Binding(
                tree,
                names,
                columns,
                new Types(names, columns, Dialect.POSTGRESQL, parameters),
                new BaseColumns(names, catalog),
                catalog));
    }

    /** Returns the names of the tables and views that it reads or writes. */
    List<Name> writtenTables() {
        return names.tables().stream().map(Table::name).toList();
    }
}
