package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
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
        Names names = catalog.names(tree);
        Optional<SyntaxTree> qualified = Scopes.spellOut(tree, names, catalog);
        if (qualified.isPresent()) {
            tree = qualified.get();
            names = catalog.names(tree);
        }
        CatalogTypes columns = new CatalogTypes(catalog);
        return Optional.of(new Binding(
                tree,
                names,
                columns,
                new Types(names, columns, Dialect.POSTGRESQL, parameters),
                new BaseColumns(names, catalog),
                catalog));
    }
}
