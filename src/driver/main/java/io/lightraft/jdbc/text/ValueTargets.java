package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Comparison.Form;
import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.text.ValueSources.Constant;
import io.lightraft.jdbc.text.ValueSources.FromColumn;
import io.lightraft.jdbc.text.ValueSources.Source;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds where a statement stores values in columns, and where it compares them. */
final class ValueTargets {

    record StoredValue(Range value, TableColumn column) {}

    /** A query whose rows are stored. */
    record StoredQuery(Range query, List<TableColumn> columns) {}

    private static final String[] ORDERINGS = {"<", "<=", ">", ">="};
    private static final String[] EQUALITIES = {"=", "==", "<>", "!=", "IS"};

    final List<StoredValue> values = new ArrayList<>();
    final List<StoredQuery> queries = new ArrayList<>();
    final List<Comparison> comparisons = new ArrayList<>();

    private final Tokens tokens;
    private final Operands operands;
    private final Scopes scopes;
    private final TableColumn.Catalog catalog;

    /** The equals signs that compare nothing. */
    private final Set<Integer> assignments = new HashSet<>();

    /** The last token of an upsert's target that has been reached. */
    private int endOfTarget = -1;

    ValueTargets(Tokens tokens, Scopes scopes, TableColumn.Catalog catalog) throws SQLException {
        this.tokens = tokens;
        this.scopes = scopes;
        this.catalog = catalog;
        operands = new Operands(tokens);
        for (int name : scopes.written()) {
            readWrite(name);
        }
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.is(at, "ON") && scopes.endsInsertedRows(at)) {
                endOfTarget = tokens.find(at, tokens.size(), "DO");
            } else if (!assignments.contains(at)) {
                readComparison(at);
            }
        }
    }

    /** Returns the parameters, counted from 0, whose every use is a whole value in SET or VALUES. */
    static Set<Integer> storedParameters(Tokens tokens) throws SQLException {
        Set<Integer> places = new HashSet<>();
        for (StoredValue stored : new ValueTargets(tokens, new Scopes(tokens), table -> List.of()).values) {
            if (stored.value.first() == stored.value.last()) {
                places.add(stored.value.first());
            }
        }
        Set<Integer> stored = new HashSet<>();
        Set<Integer> others = new HashSet<>();
        for (int at = 0; at < tokens.size(); at++) {
            (places.contains(at) ? stored : others).add(tokens.parameter(at) - 1);
        }
        stored.removeAll(others);
        return Set.copyOf(stored);
    }

    /** Returns the first column that each parameter and literal meets, in the order of the text. */
    Map<Range, ValueTarget> firstTargets(ValueSources sources) throws SQLException {
        Map<Range, ValueTarget> targets = new TreeMap<>(Comparator.comparingInt(Range::first));
        for (StoredValue stored : values) {
            target(sources.of(stored.value), new ValueTarget(stored.column, ValueUse.STORED), targets);
        }
        for (StoredQuery stored : queries) {
            List<Set<Source>> row = sources.ofQuery(stored.query);
            for (int i = 0; row.size() == stored.columns.size() && i < row.size(); i++) {
                target(row.get(i), new ValueTarget(stored.columns.get(i), ValueUse.STORED), targets);
            }
        }
        for (Comparison comparison : comparisons) {
            List<Set<Source>> left = sources.ofRow(comparison.left());
            for (Range other : comparison.namesIndex() ? List.<Range>of() : comparison.others()) {
                targetEachOther(left, sources.ofRow(other), targets);
            }
        }
        return targets;
    }

    private static void targetEachOther(
            List<Set<Source>> left, List<Set<Source>> right, Map<Range, ValueTarget> targets) {
        for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
            Set<Source> both = new LinkedHashSet<>(left.get(i));
            both.addAll(right.get(i));
            for (Source source : both) {
                if (source instanceof FromColumn from) {
                    target(both, new ValueTarget(from.column(), ValueUse.COMPARED), targets);
                }
            }
        }
    }

    private static void target(Set<Source> values, ValueTarget target, Map<Range, ValueTarget> targets) {
        for (Source value : values) {
            if (value instanceof Constant constant) {
                targets.putIfAbsent(constant.range(), target);
            }
        }
    }

    private void readWrite(int name) throws SQLException {
        String table = tokens.name(name);
        if (tokens.is(tokens.is(name - 1, ".") ? name - 3 : name - 1, "INTO")) {
            readInsert(table, tokens.is(name + 1, "AS") ? name + 3 : name + 1);
        }
        for (int at = name; at < tokens.size() && !tokens.is(at, ";"); at = tokens.skip(at)) {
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
            queries.add(new StoredQuery(new Range(first, end - 1), columns));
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
            values.add(new StoredValue(value, columns.get(0)));
        } else if (operands.isParenthesized(value) && operands.opensQuery(value.first())) {
            queries.add(new StoredQuery(operands.inside(value.first()), columns));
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

    private void storeRow(Range row, List<TableColumn> columns) {
        List<Range> items = tokens.split(row.first(), ",");
        for (int i = 0; i < items.size(); i++) {
            values.add(new StoredValue(items.get(i), i < columns.size() ? columns.get(i) : ValueTarget.NONE.column()));
        }
    }

    private void readComparison(int at) {
        switch (tokens.word(at)) {
            case "=", "==", "<>", "!=", "<", "<=", ">", ">=" -> {
                Range right = operands.startingAt(at + 1);
                addInfix(Form.OPERATOR, at, false, List.of(right), right.last());
            }
            case "IS" -> {
                int first = at + 1;
                boolean isNegated = false;
                for (; tokens.is(first, "NOT", "DISTINCT", "FROM"); first++) {
                    isNegated ^= !tokens.is(first, "FROM");
                }
                Range right = operands.startingAt(first);
                addInfix(Form.IS, at, isNegated, List.of(right), right.last());
            }
            case "BETWEEN" -> {
                Range low = operands.startingAt(at + 1);
                Range high = operands.startingAt(low.last() + 2);
                if (tokens.is(low.last() + 1, "AND")) {
                    addInfix(Form.BETWEEN, at, tokens.is(at - 1, "NOT"), List.of(low, high), high.last());
                }
            }
            case "IN" -> {
                int close = tokens.partner(at + 1);
                boolean isQuery = operands.opensQuery(at + 1);
                List<Range> others = isQuery ? List.of(new Range(at + 1, close)) : tokens.split(at + 1, ",");
                addInfix(isQuery ? Form.IN_QUERY : Form.IN_LIST, at, tokens.is(at - 1, "NOT"), others, close);
            }
            case "NULLIF" -> addFirstWithRest(Form.NULLIF, at, tokens.partner(at + 1), tokens.split(at + 1, ","));
            case "CASE" -> {
                if (!tokens.is(at + 1, "WHEN")) {
                    List<Range> parts = tokens.split(at, "WHEN", "THEN", "ELSE").stream()
                            .filter(part -> tokens.is(part.first() - 1, "CASE", "WHEN"))
                            .toList();
                    addFirstWithRest(Form.CASE, at, tokens.partner(at), parts);
                }
            }
            default -> {}
        }
    }

    private void addInfix(Form form, int operator, boolean isNegated, List<Range> others, int last) {
        Range left = operands.endingAt(tokens.is(operator - 1, "NOT") ? operator - 2 : operator - 1);
        if (left.first() <= left.last() && last > operator && !others.isEmpty() && !isChained(left, operator, last)) {
            Range whole = new Range(left.first(), last);
            comparisons.add(
                    new Comparison(form, whole, left, tokens.word(operator), isNegated, others, last < endOfTarget));
        }
    }

    /** Whether one side is really the result of another comparison, as in {@code a < b = c}. */
    private boolean isChained(Range left, int operator, int last) {
        int before = left.first() - 1;
        if (tokens.is(operator, ORDERINGS)) {
            return tokens.is(before, ORDERINGS);
        }
        boolean followsComparison = tokens.is(before, ORDERINGS)
                || tokens.is(before, "LIKE", "GLOB")
                || (tokens.is(before, EQUALITIES) && !assignments.contains(before));
        return followsComparison || tokens.is(last + 1, ORDERINGS);
    }

    private void addFirstWithRest(Form form, int first, int last, List<Range> parts) {
        if (parts.size() > 1) {
            List<Range> rest = parts.subList(1, parts.size());
            comparisons.add(
                    new Comparison(form, new Range(first, last), parts.get(0), "=", false, rest, last < endOfTarget));
        }
    }
}
