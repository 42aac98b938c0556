package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.text.Comparison.Form;
import io.lightraft.jdbc.text.Relations.Relation;
import io.lightraft.jdbc.text.ValueSources.Constant;
import io.lightraft.jdbc.text.ValueSources.Source;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rewrites the comparisons of a statement for the declared types. Each is taken apart into pairs of values, whose
 * {@link Relations} are joined again: {@code ? BETWEEN signed AND last_day} compares the parameter once as a timestamp
 * and once as a date. A comparison is rewritten as a whole, or not at all.
 */
final class TypedComparisons {

    /** A longer list is not spelled out, since a statement's parameters and its chains of OR have limits. */
    private static final int MAX_PAIRS = 500;

    private final ValueSources sources;
    private final Constants constants;
    private final IndexedExpressions indexed;
    private final Printer printer;
    private final Relations relations;
    private final boolean writesMillis;

    TypedComparisons(
            ValueSources sources,
            Constants constants,
            IndexedExpressions indexed,
            Printer printer,
            boolean writesMillis) {
        this.sources = sources;
        this.constants = constants;
        this.indexed = indexed;
        this.printer = printer;
        this.writesMillis = writesMillis;
        relations = new Relations(printer.out, sources, constants, writesMillis);
    }

    /** @param namesIndex whether it is in the target of an upsert, which must repeat the condition of an index */
    void rewrite(Comparison comparison, boolean namesIndex) throws SQLException {
        // No type changes these. They need no schema, so a lookup by a number costs a node nothing.
        if (comparison.others().stream().allMatch(this::hasOneForm)) {
            if (hasText(comparison.left())) { // it may stand in for a boolean, as in coalesce(paid, 'true') = 1
                Side side = sources.side(comparison.left());
                Optional<TableColumn> truth =
                        side.column().filter(column -> column.type().isBoolean());
                printer.convertOperand(comparison.whole(), side.value(), convertConstants(side, truth));
            }
            return;
        }
        List<Side> left = sources.sides(comparison.left());
        List<List<Side>> others = new ArrayList<>();
        for (Expression other : comparison.others()) {
            others.add(sources.sides(other));
        }
        if (left.isEmpty() || others.stream().anyMatch(other -> other.size() != left.size())) {
            return; // SQLite reports it, unless a star has hidden the positions
        }
        String table = left.get(0).column().map(TableColumn::table).orElse("");
        if (namesIndex || repeatsIndex(comparison, left.get(0), table)) {
            sourcesAt(0, left, others).stream()
                    .filter(Constant.class::isInstance)
                    .forEach(constant -> constants.keep(((Constant) constant).value()));
            if (namesIndex
                    && comparison.isOfColumnWithLiterals(sources)
                    && !indexed.contains(table, comparison.whole())) {
                repeatRewrittenIndex(
                        comparison, table, joined(comparison, left, others, pairs(comparison, left, others)));
            }
        } else if (hasPairs(comparison, left)) {
            rewritePairs(comparison, left, others, table);
        } else {
            rewritePositions(comparison, left, others);
        }
    }

    private boolean hasOneForm(Expression value) {
        return sources.terms
                .expression(value)
                .filter(sent -> ValueSources.isConstant(sent)
                        ? sources.kindOf(sent) == ParameterKind.OTHER
                        : sent instanceof Literal)
                .isPresent();
    }

    /** Leaves out inner comparisons, which convert their own. */
    private boolean hasText(Expression value) {
        return value.insideOut(node -> Comparison.of(node).isEmpty()).stream()
                .anyMatch(
                        node -> node instanceof Expression inner && text(inner).isPresent());
    }

    private Optional<Expression> text(Expression value) {
        return sources.constant(value)
                .filter(constant -> sources.kindOf(constant).isText());
    }

    /** Whether each value has SQL of its own, and those that are in several pairs can be repeated. */
    private boolean hasPairs(Comparison comparison, List<Side> left) throws SQLException {
        Form form = comparison.form();
        boolean isRow = left.size() > 1;
        List<Expression> repeated = new ArrayList<>();
        if (isRow || form == Form.IS) {
            repeated.addAll(comparison.others());
        }
        if (isRow || form != Form.OPERATOR) {
            repeated.add(comparison.left());
        }
        for (Expression value : repeated) {
            // A row has each of its values at most three times, and a name in it may have an index.
            boolean mayRepeat = isRow
                    ? sources.subquery(value).isEmpty()
                            && !printer.out.traits(value).isVolatile()
                    : printer.out.fragment(value).isRepeatable();
            if (!mayRepeat) {
                return false;
            }
        }
        if (isRow) {
            return form == Form.OPERATOR || form == Form.BETWEEN;
        }
        return form != Form.IN_QUERY && (comparison.others().size() <= MAX_PAIRS || writesMillis);
    }

    /** Whether an index has the comparison as it is written, and it finds what the driver stores. */
    private boolean repeatsIndex(Comparison comparison, Side left, String table) throws SQLException {
        if (!indexed.contains(table, comparison.whole())) {
            return false;
        }
        for (Expression other : comparison.others()) {
            Side side = sources.side(other);
            if (side.isConstant()) {
                String stored =
                        relations.spellings(side, left, Optional.empty()).last();
                if (!stored.equals(constants.sql(side.constant(), ValueTarget.NONE))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** An index that was created with the option has the rewritten comparison. */
    private void repeatRewrittenIndex(Comparison comparison, String table, String rewritten) throws SQLException {
        if (indexed.containsPrinted(table, rewritten)) {
            printer.replace(comparison.whole(), rewritten);
        }
    }

    private void rewritePairs(Comparison comparison, List<Side> left, List<List<Side>> others, String table)
            throws SQLException {
        for (int i = 0; i < left.size(); i++) {
            List<Side> position = at(i, left, others);
            for (int row = 0; row < position.size(); row++) {
                printer.convertOperand(comparison.whole(), position.get(row).value(), conversion(row, position));
            }
        }
        List<List<Relation>> pairs = pairs(comparison, left, others);
        if (pairs.stream().flatMap(List::stream).allMatch(Relation::isPlain) && !hasSeveralTypes(left, others)) {
            return;
        }
        // The tree doesn't show the SQL of a side that the dialect computes.
        boolean isComputed = Stream.concat(Stream.of(left), others.stream())
                .flatMap(List::stream)
                .anyMatch(side -> side.term() instanceof Term.Computed);
        printer.add(comparison.whole(), () -> {
            if (isComputed && indexed.containsPrinted(table, printer.out.sql(comparison.whole()))) {
                return;
            } else if (comparison.form() != Form.CASE) {
                printer.out.replace(comparison.whole(), joined(comparison, left, others, pairs));
                return;
            }
            for (int i = 0; i < pairs.size(); i++) {
                printer.out.replace(
                        comparison.others().get(i), pairs.get(i).get(0).sql("="));
            }
            printer.out.replace(comparison.left(), "");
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

        List<List<Relation>> pairs = new ArrayList<>();
        others.forEach(other -> pairs.add(new ArrayList<>()));
        for (int i = 0; i < left.size(); i++) {
            Optional<TableColumn> shared = sharedColumn(at(i, left, others));
            for (int row = 0; row < others.size(); row++) {
                pairs.get(row)
                        .add(relations.between(left.get(i), others.get(row).get(i), shared, comparison.isEquality()));
            }
        }
        return pairs;
    }

    /** Returns the SQL for the whole comparison. */
    private String joined(Comparison comparison, List<Side> left, List<List<Side>> others, List<List<Relation>> pairs)
            throws SQLException {
        Side value = left.get(0);
        List<Relation> first = pairs.get(0);
        String sql = switch (comparison.form()) {
            case OPERATOR -> rows(first, comparison.operator());
            case BETWEEN -> "(" + rows(first, ">=") + " AND " + rows(pairs.get(1), "<=") + ")";
            case IN_LIST -> anyOf(value, others, pairs);
            case IS -> isSame(value, others.get(0).get(0), first.get(0));
            case NULLIF -> "CASE WHEN " + rows(first, "=") + " THEN NULL ELSE " + relations.sql(value) + " END";
            case IN_QUERY, CASE -> throw new IllegalArgumentException("not made of pairs: " + comparison.form());
        };
        return comparison.isNegated() ? "(NOT " + sql + ")" : sql;
    }

    /** Compares rows position by position. The first position also stands alone, so that its index is used. */
    private static String rows(List<Relation> positions, String operator) throws SQLException {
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

    private String anyOf(Side value, List<List<Side>> others, List<List<Relation>> pairs) throws SQLException {
        Optional<TableColumn> shared = sharedColumn(at(0, List.of(value), others));
        Set<String> listed = new LinkedHashSet<>();
        List<String> terms = new ArrayList<>();
        for (int i = 0; i < others.size(); i++) {
            Side item = others.get(i).get(0);
            if (item.isConstant() && !value.isConstant()) {
                listed.addAll(relations.spellings(item, value, shared).all());
            } else {
                terms.add(pairs.get(i).get(0).sql("="));
            }
        }
        if (!listed.isEmpty()) {
            terms.add(relations.sql(value) + " IN (" + String.join(", ", listed) + ")");
        }
        return terms.size() == 1 ? terms.get(0) : "(" + String.join(" OR ", terms) + ")";
    }

    private String isSame(Side left, Side right, Relation relation) throws SQLException {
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
        List<List<Conversion>> conversions = new ArrayList<>();
        rows.forEach(row -> conversions.add(new ArrayList<>()));
        for (int i = 0; i < left.size(); i++) {
            List<Side> position = at(i, left, others);
            Optional<TableColumn> shared = sharedColumn(position);
            Optional<DeclaredType> type = position.stream()
                    .skip(1)
                    .flatMap(side -> relations.typeIfSpellingsDiffer(position.get(0), side, shared).stream())
                    .findFirst();
            boolean isListOfTimes = type.isPresent()
                    && left.size() == 1
                    && comparison.form() == Form.IN_LIST
                    && position.stream().skip(1).allMatch(Side::isConstant);
            for (int row = 0; row < rows.size(); row++) {
                Side side = position.get(row);
                Conversion exchange = withoutError(row, position, convertConstants(side, shared));
                boolean needsPadding = type.isPresent() && !isListOfTimes && !side.hasOneSpelling(type.get());
                conversions
                        .get(row)
                        .add(needsPadding ? exchange.then(value -> TimeSql.longest(value, type.get())) : exchange);
            }
            if (isListOfTimes) {
                spellInSql(comparison, type.get());
            }
        }
        for (int row = 0; row < rows.size(); row++) {
            Expression value =
                    row == 0 ? comparison.left() : comparison.others().get(row - 1);
            List<Conversion> ofRow = conversions.get(row);
            Optional<Subquery> subquery = sources.subquery(value);
            if (subquery.isPresent()) {
                printer.convertColumns(subquery.get().query(), ofRow);
            } else if (row > 0 && comparison.form() == Form.IN_QUERY) {
                printer.convertOperand(comparison.whole(), value, QueryColumns.ofRows(ofRow));
            } else {
                for (int i = 0; i < ofRow.size(); i++) {
                    printer.convertOperand(
                            comparison.whole(), rows.get(row).get(i).value(), ofRow.get(i));
                }
            }
        }
    }

    /** Lets SQLite list the spellings of the times in a list. The value that is looked up keeps its index. */
    private void spellInSql(Comparison lookup, DeclaredType type) {
        printer.add(lookup.whole(), () -> {
            StringJoiner times = new StringJoiner("), (", "(SELECT column1 AS value_ FROM (VALUES (", ")))");
            for (Expression time : lookup.others()) {
                times.add(printer.out.sql(time));
            }
            printer.out.replace(lookup.list(), TimeSql.all(times.toString(), type));
        });
    }

    /** Prepares one side for a comparison in pairs, and returns what to make of it. */
    private Conversion conversion(int row, List<Side> position) throws SQLException {
        Side side = position.get(row);
        // A list of many values meets only the first, and must not cost the square of their number.
        List<Side> met = row == 0 ? position : List.of(position.get(0), side);
        // The relations expect a side's values in the form of its own column, such as a date beside a timestamp.
        Optional<TableColumn> column = sharedColumn(List.of(side))
                .filter(own -> own.type().hasTextForm())
                .or(() -> sharedColumn(met));
        return withoutError(row, position, convertConstants(side, column));
    }

    /** Returns how a computed decimal can equal the amounts that it meets, or else the given conversion. */
    private static Conversion withoutError(int row, List<Side> position, Conversion otherwise) {
        if (!position.get(row).isComputedDecimal()) {
            return otherwise;
        }
        OptionalInt scale = (row == 0 ? position.subList(1, position.size()) : position.subList(0, 1))
                .stream()
                        .flatMap(other -> other.column().stream())
                        .filter(column -> column.type().hasScale())
                        .mapToInt(column -> column.type().scale())
                        .max();
        return scale.isPresent() ? value -> DecimalSql.compared(value, scale.getAsInt()) : otherwise;
    }

    private Conversion convertConstants(Side side, Optional<TableColumn> column) throws SQLException {
        if (column.isEmpty()) {
            return Conversion.NONE;
        }
        ValueTarget target = new ValueTarget(column.get(), ValueUse.COMPARED);
        if (side.isConstant()) {
            constants.convert(side.constant(), target);
            return Conversion.NONE;
        }
        return constants.convertAll(side.sources(), target);
    }

    /** Returns the column whose type the constants among some sides take. */
    private Optional<TableColumn> sharedColumn(List<Side> sides) {
        return sharedColumn(sides.stream()
                .flatMap(side -> side.sources().stream())
                .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    private Optional<TableColumn> sharedColumn(Set<Source> all) {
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
    void convertAlternatives(List<Syntax> insideOut) throws SQLException {
        int lastText = -1; // only what has such a text needs the schema
        for (Syntax node : insideOut) {
            if (node instanceof Expression value && sources.constant(value).isPresent()) {
                boolean isOpen = text(value)
                        .filter(constant -> !constants.isSettled(constant))
                        .isPresent();
                lastText = isOpen ? value.span().start() : lastText;
            } else if (lastText >= node.span().start() && (node instanceof Case || node instanceof Call)) {
                convertAmong(node, sources.ofOwn((Expression) node));
            } else if (lastText >= node.span().start()
                    && node instanceof Query query
                    && query.arms().size() > 1) {
                for (Set<Source> column : sources.ofQuery(query)) {
                    convertAmong(query, column);
                }
            }
        }
    }

    private void convertAmong(Syntax whole, Set<Source> alternatives) throws SQLException {
        Optional<TableColumn> column = sharedColumn(alternatives)
                .filter(known -> known.type().hasTextForm() && !known.table().isEmpty());
        for (Source source : column.isPresent() ? alternatives : Set.<Source>of()) {
            if (source instanceof Constant constant
                    && whole.span().contains(constant.value().span())) {
                constants.convert(constant.value(), new ValueTarget(column.get(), ValueUse.COMPARED));
            }
        }
    }
}
