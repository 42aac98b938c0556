package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The types of the columns of tables and views. SQLite declares none for what a view computes, so that is inferred. */
final class CatalogTypes implements Types.Columns {

    private final TableColumn.Catalog catalog;
    private final Map<TableColumn, Typed> known = new HashMap<>();

    CatalogTypes(TableColumn.Catalog catalog) {
        this.catalog = catalog;
    }

    @Override
    public Typed typeOf(Names.Stored stored) throws SQLException {
        TableColumn column = catalog.columns(stored.table().name().text()).get(stored.index());
        Optional<SyntaxTree> view = known.containsKey(column) || !column.type().mayBeComputed()
                ? Optional.empty()
                : catalog.view(column.table());
        if (view.isPresent()) {
            Names names = catalog.names(view.get());
            List<Names.Column> row = names.columns(view.get().root());
            if (stored.index() < row.size()) {
                known.put(
                        column,
                        new Types(names, this, Dialect.SQLITE, ParameterTypes.NONE).typed(row.get(stored.index())));
            }
        }
        return typeOf(column);
    }

    @Override
    public boolean isComputed(Names.Stored stored) throws SQLException {
        return catalog.columns(stored.table().name().text())
                .get(stored.index())
                .type()
                .mayBeComputed();
    }

    Typed typeOf(TableColumn column) throws SQLException {
        Typed typed = known.get(column);
        if (typed == null) {
            DeclaredType declared = column.type();
            String size = declared.hasScale() ? "(" + declared.precision() + "," + declared.scale() + ")" : "";
            DataType type = DataType.of(declared.name() + size);
            for (String definition : type.is(Kind.TEXT) ? catalog.definitions(column.table()) : List.<String>of()) {
                type = DataType.ofColumn(column.name(), type, definition);
            }
            typed = Typed.of(type);
            known.put(column, typed);
        }
        return typed;
    }
}
