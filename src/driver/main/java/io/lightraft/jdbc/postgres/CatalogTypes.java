package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.TimeKind;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The types of the columns of tables and views. SQLite declares none for what a view computes, so that is inferred. */
final class CatalogTypes implements Types.Columns {

    private record View(List<Names.Column> row, Types types) {}

    private final TableColumn.Catalog catalog;
    private final Map<TableColumn, Typed> known = new HashMap<>();
    private final Map<String, Optional<View>> views = new HashMap<>();

    CatalogTypes(TableColumn.Catalog catalog) {
        this.catalog = catalog;
    }

    TableColumn column(Names.Stored stored) throws SQLException {
        return catalog.columns(stored.table().name().text()).get(stored.index());
    }

    @Override
    public Typed typeOf(Names.Stored stored) throws SQLException {
        TableColumn column = column(stored);
        DataType named = DataType.of(column.type().name());
        boolean mayHideType = column.type().mayBeComputed() || isLoose(named) || named.is(Kind.TIME, Kind.TIMESTAMP);
        Optional<View> view = known.containsKey(column) || !mayHideType ? Optional.empty() : view(column.table());
        if (view.isPresent() && stored.index() < view.get().row.size()) {
            Typed selected = view.get().types.typed(view.get().row.get(stored.index()));
            if (column.type().mayBeComputed() || selected.isCertain()) {
                known.put(column, withAnyWidth(selected));
            }
        }
        return typeOf(column);
    }

    /** The text of a view does not keep a cast to bigint, so the width of its integers is unknown. */
    private static Typed withAnyWidth(Typed selected) {
        DataType type = selected.type();
        return type.is(Kind.INTEGER) && type.bits() < Long.SIZE
                ? Typed.of(DataType.integer(type.declared(), Long.SIZE)).guessedIf(selected.isGuessed())
                : selected;
    }

    private Optional<View> view(String name) throws SQLException {
        if (!views.containsKey(name)) {
            Optional<View> view = Optional.empty();
            SyntaxTree tree = catalog.view(name).orElse(null);
            if (tree != null) {
                Names names = catalog.names(tree);
                view = Optional.of(new View(
                        names.columns(tree.root()), new Types(names, this, Dialect.SQLITE, ParameterTypes.NONE)));
            }
            views.put(name, view);
        }
        return views.getOrDefault(name, Optional.empty());
    }

    @Override
    public boolean isComputed(Names.Stored stored) throws SQLException {
        return column(stored).type().mayBeComputed();
    }

    Typed typeOf(TableColumn column) throws SQLException {
        Typed typed = known.get(column);
        if (typed == null) {
            DeclaredType declared = column.type();
            Declaration declaration = column.declaration();
            String size = declared.hasScale()
                    ? "(" + declared.precision() + "," + declared.scale() + ")"
                    : declared.name().endsWith("CHAR") && declared.precision() > 0
                            ? "(" + declared.precision() + ")"
                            : "";
            DataType named = DataType.of(declared.name() + size);
            String definitions = named.is(Kind.TEXT) ? String.join(";", catalog.definitions(column.table())) : "";
            DataType type = DataType.ofColumn(column.name(), named, definitions).with(declaration);
            boolean isStrict = declaration.hasSchema()
                    || declaration.isAutoincrement()
                    || !declaration.limit().isEmpty();
            typed = Typed.of(type).guessedIf(!isStrict && isLoose(type));
            known.put(column, typed);
        }
        return typed;
    }

    /** Whether one of the tables has a timestamp column that another program may still declare, and so read differently. */
    boolean mayBeDeclaredLater(Names names) throws SQLException {
        for (Syntax.Table table : names.tables()) {
            for (TableColumn column : catalog.columns(table.name().text())) {
                if (column.type().isTimestamp()
                        && !TimeKind.ofLimit(column.declaration().limit()).isDeclared()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether SQLite's own SQL uses the type for others too. */
    private static boolean isLoose(DataType type) {
        return type.is(Kind.TEXT, Kind.INTEGER, Kind.FLOAT, Kind.BYTES);
    }
}
