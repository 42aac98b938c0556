package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Scopes.Relation;
import io.lightraft.jdbc.text.Scopes.Scope;
import io.lightraft.jdbc.text.Scopes.Subquery;
import io.lightraft.jdbc.text.Scopes.Table;
import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Traces an expression to the columns and constants whose values it passes on unchanged: through aliases, subqueries,
 * CASE, and functions such as {@code coalesce}.
 */
final class ValueSources {

    sealed interface Source {}

    record FromColumn(TableColumn column) implements Source {}

    /** A parameter or a literal. */
    record Constant(Range range) implements Source {}

    record Computed() implements Source {}

    /** A column of a table or of a query's result. */
    private record Output(String name, Set<Source> sources) {}

    private static final Set<Source> COMPUTED = Set.of(new Computed());

    private final Tokens tokens;
    private final Operands operands;
    private final Scopes scopes;
    private final TableColumn.Catalog catalog;
    private final Map<Scopes.Rows, List<Output>> outputs = new HashMap<>();

    ValueSources(Tokens tokens, Scopes scopes, TableColumn.Catalog catalog) {
        this.tokens = tokens;
        this.scopes = scopes;
        this.catalog = catalog;
        operands = new Operands(tokens);
    }

    /** Returns the sources of one value. NULL has none. */
    Set<Source> of(Range value) throws SQLException {
        int first = value.first();
        if (first > value.last()) {
            return COMPUTED;
        } else if (operands.isConstant(value)) {
            return Set.of(new Constant(value));
        } else if (operands.isParenthesized(value)) {
            List<Set<Source>> row = ofRow(value);
            return row.size() == 1 ? row.get(0) : COMPUTED;
        } else if (operands.isName(first) && operands.lastName(first) == value.last()) {
            return tokens.is(first, "NULL") ? Set.of() : ofName(value.last());
        }
        List<Range> choices = choices(value);
        Set<Source> sources = new LinkedHashSet<>();
        for (Range choice : choices) {
            sources.addAll(of(choice));
        }
        return choices.isEmpty() ? COMPUTED : sources;
    }

    /** Returns the sources for each position of a row value or subquery. Any other value is a row of one. */
    List<Set<Source>> ofRow(Range row) throws SQLException {
        if (!operands.isParenthesized(row)) {
            return List.of(of(row));
        } else if (operands.opensQuery(row.first())) {
            return ofQuery(operands.inside(row.first()));
        }
        List<Set<Source>> values = new ArrayList<>();
        for (Range value : tokens.split(row.first(), ",")) {
            values.add(of(value));
        }
        return values;
    }

    List<Set<Source>> ofQuery(Range query) throws SQLException {
        return outputs(new Subquery(query, List.of())).stream()
                .map(Output::sources)
                .toList();
    }

    /** Returns the expressions of which a CASE or a function returns one. */
    private List<Range> choices(Range value) {
        int first = value.first();
        if (tokens.is(first, "CASE") && tokens.partner(first) == value.last()) {
            return tokens.split(first, "WHEN", "THEN", "ELSE").stream()
                    .filter(part -> tokens.is(part.first() - 1, "THEN", "ELSE"))
                    .toList();
        } else if (!operands.isParenthesized(new Range(first + 1, value.last()))) {
            return List.of();
        }
        List<Range> arguments = tokens.split(first + 1, ",");
        return switch (tokens.word(first)) {
            case "COALESCE", "IFNULL", "MIN", "MAX" -> arguments;
            case "CAST" ->
                operands.castOfConstant(first + 2)
                                .filter(DeclaredType::hasTextForm)
                                .isPresent()
                        ? List.of(new Range(first + 2, first + 2))
                        : List.of();
            case "NULLIF" -> arguments.stream().limit(1).toList();
            case "IIF", "IF" ->
                IntStream.range(1, arguments.size())
                        .filter(i -> i % 2 == 1 || i == arguments.size() - 1)
                        .mapToObj(arguments::get)
                        .toList();
            default -> List.of();
        };
    }

    /** As SQLite does, looks in the tables of the name's own query, then in its aliases, then further out. */
    private Set<Source> ofName(int at) throws SQLException {
        String name = tokens.name(at);
        for (Scope scope = scopes.at(at); scope != null; scope = scope.outer) {
            for (Output column : visibleColumns(scope, at)) {
                if (SqlNames.same(column.name, name)) {
                    return column.sources;
                }
            }
            for (Range item : scope.selected) {
                boolean mayBeMeant = item.last() < at && !tokens.is(at - 1, ".") && hasAlias(item);
                if (mayBeMeant && SqlNames.same(tokens.name(item.last()), name)) {
                    return of(withoutAlias(item));
                }
            }
        }
        return COMPUTED;
    }

    /** Returns the columns that a name or a star may mean, given its qualifier. */
    private List<Output> visibleColumns(Scope scope, int name) throws SQLException {
        List<Output> columns = new ArrayList<>();
        for (Relation relation : scope.relations) {
            if (!tokens.is(name - 1, ".") || SqlNames.same(relation.alias(), tokens.name(name - 2))) {
                columns.addAll(outputs(relation.rows()));
            }
        }
        return columns;
    }

    private List<Output> outputs(Scopes.Rows rows) throws SQLException {
        List<Output> known = outputs.get(rows);
        if (known != null) {
            return known;
        }
        List<Output> columns = new ArrayList<>();
        outputs.put(rows, columns); // now, so that a recursive query sees the columns of its first part
        if (rows instanceof Table table) {
            for (TableColumn column : catalog.columns(table.name())) {
                columns.add(new Output(column.name(), Set.of(new FromColumn(column))));
            }
        } else if (rows instanceof Subquery subquery) {
            for (int at = subquery.query().first(); at <= subquery.query().last(); at = tokens.skip(at)) {
                for (List<Output> row : rowsAt(at)) {
                    merge(row, subquery.names(), columns);
                }
            }
        } else {
            throw new IllegalStateException("unexpected rows: " + rows);
        }
        return columns;
    }

    private static void merge(List<Output> row, List<String> names, List<Output> columns) {
        for (int i = 0; i < row.size(); i++) {
            if (i == columns.size()) {
                columns.add(new Output(i < names.size() ? names.get(i) : row.get(i).name, new LinkedHashSet<>()));
            }
            columns.get(i).sources.addAll(row.get(i).sources);
        }
    }

    /** Returns what a SELECT or VALUES at this token adds to its query. */
    private List<List<Output>> rowsAt(int keyword) throws SQLException {
        List<List<Output>> rows = new ArrayList<>();
        if (tokens.is(keyword, "SELECT")) {
            rows.add(selected(scopes.at(keyword)));
        } else if (tokens.is(keyword, "VALUES")) {
            for (Range values : operands.listAfter(keyword)) {
                List<Output> row = new ArrayList<>();
                ofRow(values).forEach(value -> row.add(new Output("column" + (row.size() + 1), value)));
                rows.add(row);
            }
        }
        return rows;
    }

    private List<Output> selected(Scope select) throws SQLException {
        List<Output> row = new ArrayList<>();
        for (Range item : select.selected) {
            if (tokens.is(item.last(), "*")) {
                row.addAll(visibleColumns(select, item.last()));
            } else if (hasAlias(item)) {
                row.add(new Output(tokens.name(item.last()), of(withoutAlias(item))));
            } else {
                row.add(new Output(tokens.name(operands.lastName(item.first())), of(item)));
            }
        }
        return row;
    }

    private boolean hasAlias(Range item) {
        int last = item.last();
        return last > item.first()
                && operands.isName(last)
                && !operands.isOperator(last - 1)
                && !tokens.is(last, "ISNULL", "NOTNULL");
    }

    private Range withoutAlias(Range item) {
        return new Range(item.first(), item.last() - (tokens.is(item.last() - 1, "AS") ? 2 : 1));
    }
}
