package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.text.ValueSources.Constant;
import io.lightraft.jdbc.text.ValueSources.FromColumn;
import io.lightraft.jdbc.text.ValueSources.Source;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the columns in which a statement stores its values, and those with which it compares them. */
final class ValueTargets {

    /** An expression, other than a constant, whose result is stored. */
    record StoredExpression(Range value, DeclaredType type) {}

    /** A query whose rows are stored. */
    record StoredQuery(Range query, List<DeclaredType> types) {}

    /** The target of each parameter and literal that has one, in the order of the text. */
    final Map<Range, ValueTarget> constants = new TreeMap<>(Comparator.comparingInt(Range::first));

    final List<StoredExpression> expressions = new ArrayList<>();
    final List<StoredQuery> queries = new ArrayList<>();

    private final Tokens tokens;
    private final Operands operands;
    private final Scopes scopes;
    final ValueSources sources;
    private final TableColumn.Catalog catalog;

    /** The equals signs that compare nothing. */
    private final Set<Integer> assignments = new HashSet<>();

    ValueTargets(Tokens tokens, TableColumn.Catalog catalog) throws SQLException {
        this.tokens = tokens;
        this.catalog = catalog;
        operands = new Operands(tokens);
        scopes = new Scopes(tokens);
        sources = new ValueSources(tokens, scopes, catalog);
        if (scopes.written().isPresent()) {
            readWrite(scopes.written().getAsInt());
        }
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.is(at, "ON") && scopes.endsInsertedRows(at)) {
                // An upsert's target must stay as written, or it no longer matches its partial index.
                at = Math.max(at, tokens.find(at, tokens.size(), "DO"));
            } else if (!assignments.contains(at)) {
                readComparison(at);
            }
        }
    }

    private void readWrite(int name) throws SQLException {
        String table = tokens.name(name);
        if (tokens.find(0, name, "INTO") >= 0) {
            readInsert(table, tokens.is(name + 1, "AS") ? name + 3 : name + 1);
        }
        for (int at = name; at < tokens.size(); at = tokens.skip(at)) {
            if (tokens.is(at, "SET")) {
                for (Range assignment : operands.listAfter(at)) {
                    readAssignment(table, assignment);
                }
            }
        }
    }

    private void readInsert(String table, int afterName) throws SQLException {
        boolean listsColumns = tokens.is(afterName, "(");
        List<TableColumn> columns = listsColumns
                ? columns(table, operands.names(afterName))
                : catalog.columns(table).stream()
                        .filter(column -> !column.isGenerated())
                        .toList();
        int first = listsColumns ? tokens.skip(afterName) : afterName;
        int end = first;
        while (end < tokens.size() && !scopes.endsInsertedRows(end)) {
            end = tokens.skip(end);
        }
        if (tokens.is(first, "VALUES") && tokens.find(first, end, "UNION", "INTERSECT", "EXCEPT") < 0) {
            for (Range row : operands.listAfter(first)) {
                storeRow(row, columns);
            }
        } else if (tokens.is(first, "SELECT", "WITH", "VALUES")) {
            storeQuery(new Range(first, end - 1), columns);
        }
    }

    private void readAssignment(String table, Range assignment) throws SQLException {
        int first = assignment.first();
        int equals = tokens.skip(first);
        assignments.add(equals);
        Range value = new Range(equals + 1, assignment.last());
        List<TableColumn> columns =
                columns(table, tokens.is(first, "(") ? operands.names(first) : List.of(tokens.name(first)));
        if (columns.size() == 1) {
            store(value, columns.get(0));
        } else if (operands.isParenthesized(value) && operands.opensQuery(value.first())) {
            storeQuery(operands.inside(value.first()), columns);
        } else {
            storeRow(value, columns);
        }
    }

    /** A name that the table doesn't declare, such as {@code rowid}, gives a column without a type. */
    private List<TableColumn> columns(String table, List<String> names) throws SQLException {
        List<TableColumn> declared = catalog.columnsIncluding(table, names);
        return names.stream()
                .map(name -> declared.stream()
                        .filter(column -> SqlNames.same(column.name(), name))
                        .findFirst()
                        .orElseGet(() -> TableColumn.undeclared(table, name)))
                .toList();
    }

    private void storeRow(Range row, List<TableColumn> columns) throws SQLException {
        List<Range> values = tokens.split(row.first(), ",");
        for (int i = 0; i < Math.min(values.size(), columns.size()); i++) {
            store(values.get(i), columns.get(i));
        }
    }

    private void store(Range value, TableColumn column) throws SQLException {
        if (operands.isConstant(value)) {
            constants.put(value, new ValueTarget(column, ValueUse.STORED));
        } else if (value.first() <= value.last()) {
            Set<Source> results = sources.of(value);
            target(results, new ValueTarget(column, ValueUse.PASSED_ON));
            if (!results.isEmpty()) {
                expressions.add(new StoredExpression(value, column.type()));
            }
        }
    }

    private void storeQuery(Range query, List<TableColumn> columns) throws SQLException {
        queries.add(
                new StoredQuery(query, columns.stream().map(TableColumn::type).toList()));
        List<Set<Source>> row = sources.ofQuery(query);
        if (row.size() == columns.size()) { // otherwise a star has hidden the positions
            for (int i = 0; i < row.size(); i++) {
                target(row.get(i), new ValueTarget(columns.get(i), ValueUse.PASSED_ON));
            }
        }
    }

    private void readComparison(int at) throws SQLException {
        switch (tokens.word(at)) {
            case "=", "==", "<>", "!=", "<", "<=", ">", ">=", "IS" -> {
                int right = at + 1;
                while (tokens.is(at, "IS") && tokens.is(right, "NOT", "DISTINCT", "FROM")) {
                    right++;
                }
                compare(leftOf(at), List.of(operands.startingAt(right)));
            }
            case "BETWEEN" -> {
                int and = Math.max(at, tokens.find(at, tokens.size(), "AND"));
                compare(leftOf(at), List.of(operands.startingAt(at + 1), operands.startingAt(and + 1)));
            }
            case "IN" ->
                compare(
                        leftOf(at),
                        operands.opensQuery(at + 1) ? List.of(operands.startingAt(at + 1)) : tokens.split(at + 1, ","));
            case "NULLIF" -> compareFirstWithRest(tokens.split(at + 1, ","));
            case "CASE" -> {
                if (!tokens.is(at + 1, "WHEN")) {
                    compareFirstWithRest(tokens.split(at, "WHEN", "THEN", "ELSE").stream()
                            .filter(part -> tokens.is(part.first() - 1, "CASE", "WHEN"))
                            .toList());
                }
            }
            default -> {}
        }
    }

    private Range leftOf(int operator) {
        return operands.endingAt(tokens.is(operator - 1, "NOT") ? operator - 2 : operator - 1);
    }

    private void compareFirstWithRest(List<Range> values) throws SQLException {
        if (!values.isEmpty()) {
            compare(values.get(0), values.subList(1, values.size()));
        }
    }

    /** The constants on both sides get the first column on either side as their target. */
    private void compare(Range value, List<Range> others) throws SQLException {
        List<Set<Source>> left = sources.ofRow(value);
        for (Range other : others) {
            List<Set<Source>> right = sources.ofRow(other);
            for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
                Set<Source> both = new LinkedHashSet<>(left.get(i));
                both.addAll(right.get(i));
                for (Source source : both) {
                    if (source instanceof FromColumn from) {
                        target(both, new ValueTarget(from.column(), ValueUse.COMPARED));
                    }
                }
            }
        }
    }

    private void target(Set<Source> values, ValueTarget target) {
        for (Source value : values) {
            if (value instanceof Constant constant) {
                constants.putIfAbsent(constant.range(), target);
            }
        }
    }
}
