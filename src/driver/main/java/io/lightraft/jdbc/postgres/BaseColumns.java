package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Nesting;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the column of a table whose values an expression passes on, through subqueries and views. Its definition tells
 * what SQLite's type doesn't, such as an enum's labels.
 */
final class BaseColumns {
    private final Names names;
    private final TableColumn.Catalog catalog;
    private final Nesting nesting;
    private final IdentityHashMap<Expression, Optional<CreateTable.Column>> known = new IdentityHashMap<>();
    private final Map<String, Optional<CreateTable>> tables = new HashMap<>();

    BaseColumns(Names names, TableColumn.Catalog catalog) {
        this(names, catalog, new Nesting());
    }

    private BaseColumns(Names names, TableColumn.Catalog catalog, Nesting nesting) {
        this.names = names;
        this.catalog = catalog;
        this.nesting = nesting;
    }

    Optional<CreateTable.Column> of(Expression value) throws SQLException {
        if (!known.containsKey(value)) {
            known.put(value, Optional.empty()); // for a recursive query
            nesting.descend(1);
            known.put(value, find(value.bare()));
            nesting.descend(-1);
        }
        return known.getOrDefault(value, Optional.empty());
    }

    private Optional<CreateTable.Column> find(Expression value) throws SQLException {
        if (value instanceof Reference reference) {
            Optional<Names.Column> column = names.resolve(reference);
            return column.isPresent() ? of(column.get()) : Optional.empty();
        } else if (value instanceof Subquery rows) {
            List<Names.Column> row = names.columns(rows);
            return row.size() == 1 ? of(row.get(0)) : Optional.empty();
        } else if (value instanceof Case choice) {
            return ofAny(choice.results());
        }
        return value instanceof Call call ? ofAny(call.choices()) : Optional.empty();
    }

    /** Returns the column of the first value that has one. */
    Optional<CreateTable.Column> ofAny(List<Expression> values) throws SQLException {
        for (Expression value : values) {
            if (of(value).isPresent()) {
                return of(value);
            }
        }
        return Optional.empty();
    }

    Optional<CreateTable.Column> of(Names.Column column) throws SQLException {
        for (Names.Origin origin : column.origins()) {
            Optional<CreateTable.Column> found =
                    origin instanceof Names.Selected selected ? of(selected.value()) : of((Names.Stored) origin);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<CreateTable.Column> of(Names.Stored stored) throws SQLException {
        String name = stored.table().name().text();
        SyntaxTree view = catalog.view(name).orElse(null);
        if (view == null) {
            return table(name).flatMap(table -> table.findColumn(stored.column()));
        }
        Names inView = catalog.names(view);
        List<Names.Column> row = inView.columns(view.root());
        return stored.index() < row.size()
                ? new BaseColumns(inView, catalog, nesting).of(row.get(stored.index()))
                : Optional.empty();
    }

    /** Returns empty for a view, and for a virtual or temporary table. */
    Optional<CreateTable> table(String name) throws SQLException {
        if (!tables.containsKey(name)) {
            tables.put(
                    name,
                    catalog.definitions(name).stream()
                            .flatMap(sql -> Stream.ofNullable(CreateTable.parse(sql)))
                            .findFirst());
        }
        return tables.getOrDefault(name, Optional.empty());
    }
}
