package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Comparison.Form;
import io.lightraft.jdbc.text.Relations.Relation;
import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.text.ValueSources.Constant;
import io.lightraft.jdbc.text.ValueSources.Source;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Rewrites the comparisons of a statement for the declared types. Each is taken apart into pairs of values, whose
 * {@link Relations} are joined again: {@code ? BETWEEN signed AND last_day} compares the parameter once as a timestamp
 * and once as a date. A comparison is rewritten as a whole, or not at all.
 */
final class TypedComparisons {

    private final Tokens tokens;
    private final Operands operands;
    private final ValueSources sources;
    private final Constants constants;
    private final IndexedExpressions indexed;
    private final Edits edits;
    private final Relations relations;

    TypedComparisons(
            Tokens tokens,
            ValueSources sources,
            Constants constants,
            IndexedExpressions indexed,
            Edits edits,
            boolean writesMillis) {
        this.tokens = tokens;
        this.sources = sources;
        this.constants = constants;
        this.indexed = indexed;
        this.edits = edits;
        operands = new Operands(tokens);
        relations = new Relations(tokens, sources, constants, writesMillis);
    }

    boolean isOfColumnWithLiterals(Comparison comparison) {
        return operands.isQualifiedName(comparison.left())
                && comparison.others().stream()
                        .allMatch(other -> other.first() == other.last() && operands.isText(other.first()))
                && List.of(Form.OPERATOR, Form.BETWEEN, Form.IN_LIST).contains(comparison.form());
    }

    void rewrite(Comparison comparison) throws SQLException {
        // No type changes these. They need no schema, so a lookup by a number costs a node nothing.
        if (comparison.others().stream().allMatch(this::hasOneForm)) {
            return;
        }
        List<Side> left = sides(comparison.left());
        List<List<Side>> others = new ArrayList<>();
        for (Range other : comparison.others()) {
            others.add(comparison.form() == Form.IN_QUERY ? columns(other) : sides(other));
        }
        if (left.isEmpty() || others.stream().anyMatch(other -> other.size() != left.size())) {
            return; // SQLite reports it, unless a star has hidden the positions
        }
        Optional<TableColumn> column = left.get(0).column();
        if (comparison.namesIndex() || (column.isPresent() && repeatsIndex(comparison, left.get(0), column.get()))) {
            repeatIndex(comparison, left, others);
        } else if (hasPairs(comparison, left)) {
            rewritePairs(comparison, left, others);
        } else {
            rewritePositions(comparison, left, others);
        }
    }

    private boolean hasOneForm(Range value) {
        return operands.isConstant(value)
                ? sources.kindOf(value) == ParameterKind.OTHER
                : value.first() == value.last() && tokens.is(value.first(), "NULL", "TRUE", "FALSE");
    }

    /** Returns the values of a row, or the one value that it is. */
    private List<Side> sides(Range value) throws SQLException {
        if (isQuery(value)) {
            List<Side> columns = columns(value);
            return columns.size() > 1 ? columns : List.of(new Side(value, sources.of(value)));
        }
        List<Range> items = operands.isParenthesized(value) ? tokens.split(value.first(), ",") : List.of();
        List<Side> sides = new ArrayList<>();
        for (Range item : items.size() > 1 ? items : List.of(value)) {
            sides.add(new Side(item, sources.of(item)));
        }
        return sides;
    }

    private List<Side> columns(Range query) throws SQLException {
        return sources.ofRow(query).stream()
                .map(column -> new Side(query, column))
                .toList();
    }

    private boolean isQuery(Range value) {
        return operands.isParenthesized(value) && operands.opensQuery(value.first());
    }

    /** Whether each value has SQL of its own, and there are few enough of them to be compared in pairs. */
    private boolean hasPairs(Comparison comparison, List<Side> left) {
        if (left.size() == 1) {
            return comparison.form() != Form.IN_QUERY;
        }
        return (comparison.form() == Form.OPERATOR || comparison.form() == Form.BETWEEN)
                && !isQuery(comparison.left())
                && comparison.others().stream().noneMatch(this::isQuery);
    }

    /** Whether an index has the comparison as it is written, and it finds what the driver stores. */
    private boolean repeatsIndex(Comparison comparison, Side left, TableColumn column) throws SQLException {
        if (!indexed.contains(column, tokens.source(comparison.whole()))) {
            return false;
        }
        for (Range other : comparison.others()) {
            if (operands.isConstant(other)) {
                Side constant = new Side(other, sources.of(other));
                if (!relations
                        .spellings(constant, left, Optional.empty())
                        .last()
                        .equals(tokens.source(other))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Leaves the comparison as it is, unless its index was created with the rewritten one. */
    private void repeatIndex(Comparison comparison, List<Side> left, List<List<Side>> others) throws SQLException {
        for (Source source : sourcesAt(0, left, others)) {
            if (source instanceof Constant constant) {
                constants.keep(constant.range());
            }
        }
        Optional<TableColumn> column = left.get(0).column();
        if (comparison.namesIndex() && column.isPresent() && isOfColumnWithLiterals(comparison)) {
            String rewritten = joined(comparison, left, others, pairs(comparison, left, others))
                    .get();
            if (!indexed.contains(column.get(), tokens.source(comparison.whole()))
                    && indexed.contains(column.get(), rewritten)) {
                edits.replace(comparison.whole(), () -> rewritten);
            }
        }
    }

    private void rewritePairs(Comparison comparison, List<Side> left, List<List<Side>> others) throws SQLException {
        for (int i = 0; i < left.size(); i++) {
            List<Side> position = at(i, left, others);
            for (Side side : position) {
                edits.wrap(side.range(), conversion(side, position));
            }
        }
        List<List<Relation>> pairs = pairs(comparison, left, others);
        if (pairs.stream().flatMap(List::stream).allMatch(Relations.Plain.class::isInstance)
                && !hasSeveralTypes(left, others)) {
            return;
        } else if (comparison.form() != Form.CASE) {
            edits.replace(comparison.whole(), joined(comparison, left, others, pairs));
            return;
        }
        edits.add(comparison.whole(), () -> {
            for (int i = 0; i < pairs.size(); i++) {
                String condition = pairs.get(i).get(0).sql("=");
                tokens.wrap(comparison.others().get(i), unused -> condition);
            }
            tokens.wrap(comparison.left(), unused -> "");
        });
    }

    /** Whether a constant on the left needs different forms for the values on the right. */
    private static boolean hasSeveralTypes(List<Side> left, List<List<Side>> others) {
        for (int i = 0; i < left.size(); i++) {
            Set<DeclaredType> types = new HashSet<>();
            for (List<Side> other : others) {
                other.get(i).column().ifPresent(column -> types.add(column.type()));
            }
            if (left.get(i).isConstant() && types.size() > 1 && types.stream().anyMatch(DeclaredType::hasTextForm)) {
                return true;
            }
        }
        return false;
    }

    /** Returns, for each of the other rows, the relation at each position. */
    private List<List<Relation>> pairs(Comparison comparison, List<Side> left, List<List<Side>> others)
            throws SQLException {
        boolean isEquality = comparison.form() != Form.BETWEEN && !isOrdering(comparison.operator());
        List<List<Relation>> pairs = new ArrayList<>();
        others.forEach(other -> pairs.add(new ArrayList<>()));
        for (int i = 0; i < left.size(); i++) {
            Optional<TableColumn> shared = sharedColumn(at(i, left, others));
            for (int row = 0; row < others.size(); row++) {
                pairs.get(row)
                        .add(relations.between(left.get(i), others.get(row).get(i), shared, isEquality));
            }
        }
        return pairs;
    }

    private static boolean isOrdering(String operator) {
        return List.of("<", "<=", ">", ">=").contains(operator);
    }

    /** Returns the SQL for the whole comparison. */
    private Supplier<String> joined(
            Comparison comparison, List<Side> left, List<List<Side>> others, List<List<Relation>> pairs)
            throws SQLException {
        Side value = left.get(0);
        Side other = others.get(0).get(0);
        List<Relation> first = pairs.get(0);
        String operator = comparison.operator();
        Supplier<String> sql = switch (comparison.form()) {
            case OPERATOR -> () -> rows(first, isOrdering(operator) ? operator : "=");
            case BETWEEN -> () -> "(" + rows(first, ">=") + " AND " + rows(pairs.get(1), "<=") + ")";
            case IN_LIST -> anyOf(value, others, pairs);
            case IS -> () -> isSame(value, other, first.get(0));
            case NULLIF -> () -> "CASE WHEN " + rows(first, "=") + " THEN NULL ELSE " + relations.sql(value) + " END";
            case IN_QUERY, CASE -> throw new IllegalArgumentException("not made of pairs: " + comparison);
        };
        boolean isNegated = comparison.isNegated() || operator.equals("<>") || operator.equals("!=");
        return () -> isNegated ? "(NOT " + sql.get() + ")" : sql.get();
    }

    /** Compares rows position by position. The first position also stands alone, so that its index is used. */
    private static String rows(List<Relation> positions, String operator) {
        Relation first = positions.get(0);
        if (positions.size() == 1) {
            return first.sql(operator);
        }
        String rest = rows(positions.subList(1, positions.size()), operator);
        if (operator.equals("=")) {
            return "(" + first.sql("=") + " AND " + rest + ")";
        }
        String strict = operator.substring(0, 1);
        return "(" + first.sql(strict + "=") + " AND (" + first.sql(strict) + " OR " + rest + "))";
    }

    private Supplier<String> anyOf(Side value, List<List<Side>> others, List<List<Relation>> pairs)
            throws SQLException {
        Optional<TableColumn> shared = sharedColumn(at(0, List.of(value), others));
        Set<String> listed = new LinkedHashSet<>();
        List<Relation> rest = new ArrayList<>();
        for (int i = 0; i < others.size(); i++) {
            Side item = others.get(i).get(0);
            if (item.isConstant() && !value.isConstant()) {
                listed.addAll(relations.spellings(item, value, shared).all());
            } else {
                rest.add(pairs.get(i).get(0));
            }
        }
        return () -> {
            List<String> terms = rest.stream().map(pair -> pair.sql("=")).collect(Collectors.toList());
            if (!listed.isEmpty()) {
                terms.add(relations.sql(value) + " IN (" + String.join(", ", listed) + ")");
            }
            return terms.size() == 1 ? terms.get(0) : "(" + String.join(" OR ", terms) + ")";
        };
    }

    private String isSame(Side left, Side right, Relation relation) {
        if (left.isConstant() || right.isConstant()) { // which is not NULL
            return "(" + relation.sql("=") + " AND " + relations.sql(left.isConstant() ? right : left)
                    + " IS NOT NULL)";
        }
        return "coalesce(" + relation.sql("=") + ", " + relations.sql(left) + " IS " + relations.sql(right) + ")";
    }

    /** Where the spellings can't be listed, gives all values of a position the one that the driver stores. */
    private void rewritePositions(Comparison comparison, List<Side> left, List<List<Side>> others) throws SQLException {
        List<List<Side>> rows = new ArrayList<>(List.of(left));
        rows.addAll(others);
        List<List<UnaryOperator<String>>> conversions = new ArrayList<>();
        rows.forEach(row -> conversions.add(new ArrayList<>()));
        for (int i = 0; i < left.size(); i++) {
            List<Side> position = at(i, left, others);
            Optional<TableColumn> shared = sharedColumn(position);
            Optional<DeclaredType> type = position.stream()
                    .skip(1)
                    .flatMap(side -> relations.typeIfSpellingsDiffer(position.get(0), side, shared).stream())
                    .findFirst();
            for (int row = 0; row < rows.size(); row++) {
                Side side = position.get(row);
                UnaryOperator<String> exchange = convertConstants(side, shared);
                boolean needsPadding = type.isPresent() && !side.hasOneSpelling(type.get());
                conversions
                        .get(row)
                        .add(value -> needsPadding
                                ? TimeSql.longest(exchange.apply(value), type.get())
                                : exchange.apply(value));
            }
        }
        for (int row = 0; row < rows.size(); row++) {
            Range range = row == 0 ? comparison.left() : comparison.others().get(row - 1);
            List<UnaryOperator<String>> ofRow = conversions.get(row);
            if (isQuery(range)) {
                edits.wrap(operands.inside(range.first()), query -> QueryColumns.convert(query, ofRow));
            } else {
                for (int i = 0; i < ofRow.size(); i++) {
                    edits.wrap(rows.get(row).get(i).range(), ofRow.get(i));
                }
            }
        }
    }

    /** Prepares one side for a comparison in pairs, and returns what to make of its SQL. */
    private UnaryOperator<String> conversion(Side side, List<Side> position) throws SQLException {
        // A list of many values meets only the first, and must not cost the square of their number.
        boolean isFirst = side.equals(position.get(0));
        List<Side> met = isFirst ? position : List.of(position.get(0), side);
        UnaryOperator<String> exchange = convertConstants(side, sharedColumn(met));
        int scale = met.stream()
                .filter(other -> !other.equals(side))
                .flatMap(other -> other.column().stream())
                .filter(column -> column.type().hasScale())
                .mapToInt(column -> column.type().scale())
                .max()
                .orElse(-1);
        return side.isComputedDecimal() && scale >= 0 ? value -> DecimalSql.compared(value, scale) : exchange;
    }

    private UnaryOperator<String> convertConstants(Side side, Optional<TableColumn> column) throws SQLException {
        if (column.isEmpty()) {
            return UnaryOperator.identity();
        }
        ValueTarget target = new ValueTarget(column.get(), ValueUse.COMPARED);
        if (side.isConstant()) {
            constants.convert(side.range(), target);
            return UnaryOperator.identity();
        }
        return constants.convertAll(side.sources(), target);
    }

    /** Returns the column whose type the constants among some sides take. */
    private Optional<TableColumn> sharedColumn(List<Side> sides) {
        List<Source> all =
                sides.stream().flatMap(side -> side.sources().stream()).toList();
        boolean hasTimestamp =
                all.stream().anyMatch(source -> sources.typeOf(source).isTimestamp());
        return Side.columnOf(all)
                .map(column -> column.type().isDate() && hasTimestamp ? column.as(Side.TIMESTAMP) : column);
    }

    private static List<Side> at(int position, List<Side> left, List<List<Side>> others) {
        List<Side> sides = new ArrayList<>(List.of(left.get(position)));
        others.forEach(other -> sides.add(other.get(position)));
        return sides;
    }

    private static List<Source> sourcesAt(int position, List<Side> left, List<List<Side>> others) {
        return at(position, left, others).stream()
                .flatMap(side -> side.sources().stream())
                .toList();
    }

    /**
     * Converts the texts that stand in for a column's values, as in {@code coalesce(until, '9999-12-31')} or a UNION.
     * ORDER BY, GROUP BY and DISTINCT compare them too.
     */
    void convertAlternatives() throws SQLException {
        Set<Integer> seen = new HashSet<>();
        for (int at = 0; at < tokens.size(); at++) {
            Range token = new Range(at, at);
            if (!operands.isConstant(token) || !sources.kindOf(token).isText() || constants.isSettled(token)) {
                continue;
            }
            for (int open = tokens.parent(at); seen.add(open) && open >= 0; open = tokens.parent(open)) {
                convertAlternativesIn(open);
            }
        }
        if (seen.contains(-1)) {
            convertCompound(new Range(0, tokens.size() - 1));
        }
    }

    private void convertAlternativesIn(int open) throws SQLException {
        if (operands.opensQuery(open)) {
            convertCompound(operands.inside(open));
        } else if (tokens.is(open, "CASE") || operands.opensArguments(open)) {
            int first = tokens.is(open, "CASE") ? open : open - 1;
            for (Range term : operands.termsFrom(first, first)) {
                convertAmong(new Side(term, sources.of(term)));
            }
        }
    }

    private void convertCompound(Range query) throws SQLException {
        if (tokens.find(query.first(), query.last(), "UNION", "INTERSECT", "EXCEPT") >= 0) {
            for (Set<Source> column : sources.ofQuery(query)) {
                convertAmong(new Side(query, column));
            }
        }
    }

    private void convertAmong(Side alternatives) throws SQLException {
        Optional<TableColumn> column = sharedColumn(List.of(alternatives))
                .filter(known -> known.type().hasTextForm() && !known.table().isEmpty());
        if (column.isPresent()) {
            for (Source source : alternatives.sources()) {
                if (source instanceof Constant constant && isWithin(constant.range(), alternatives.range())) {
                    constants.convert(constant.range(), new ValueTarget(column.get(), ValueUse.COMPARED));
                }
            }
        }
    }

    private static boolean isWithin(Range inner, Range outer) {
        return inner.first() >= outer.first() && inner.last() <= outer.last();
    }
}
