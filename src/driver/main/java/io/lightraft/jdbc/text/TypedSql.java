package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Create;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.ValueSources.Constant;
import io.lightraft.jdbc.text.ValueSources.FromColumn;
import io.lightraft.jdbc.text.ValueSources.Source;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A statement as it is sent for one schema, with the columns of its parameters. */
public record TypedSql(ParsedSql sql, List<Parameter> parameters) {

    /**
     * A use of a parameter. The indexes count from 0.
     *
     * @param given its index in the program's statement
     * @param sent its index in {@link #sql}
     */
    public record Parameter(int given, int sent, ValueTarget target) {}

    /** Returns a statement that is sent as it is, with the values that the program has given. */
    public static TypedSql unchanged(ParsedSql sql) {
        return new TypedSql(
                sql,
                IntStream.range(0, sql.parameterCount())
                        .mapToObj(index -> new Parameter(index, index, ValueTarget.NONE))
                        .toList());
    }

    /** Returns it with another text around the same parameters. */
    public TypedSql withText(String text) {
        return new TypedSql(ParsedSql.of(text), parameters);
    }

    /** Returns it with an {@link AssumedSchema#comment}. */
    public TypedSql assuming(String comment) {
        return comment.isEmpty() ? this : withText(sql.withComment(comment));
    }

    /** Finds the first column of each parameter, and leaves the text as it is. */
    public static TypedSql asWritten(ParsedSql sql, TableColumn.Catalog catalog) throws SQLException {
        Optional<SyntaxTree> tree = sql.tree(Dialect.SQLITE);
        Map<Integer, Parameter> parameters = new TreeMap<>();
        if (tree.isPresent()) {
            firstTargets(tree.get(), catalog).forEach((value, target) -> {
                if (value instanceof Expression.Parameter parameter) {
                    int index = parameter.number() - 1;
                    parameters.putIfAbsent(index, new Parameter(index, index, target));
                }
            });
        }
        return new TypedSql(sql, List.copyOf(parameters.values()));
    }

    /** Returns the first column that each parameter and literal meets, in the order of the text. */
    private static Map<Expression, ValueTarget> firstTargets(SyntaxTree tree, TableColumn.Catalog catalog)
            throws SQLException {
        Map<Expression, ValueTarget> targets =
                new TreeMap<>(Comparator.comparingInt(value -> value.span().start()));
        Writes writes = new Writes(tree.root(), catalog);
        ValueSources sources = new ValueSources(tree, catalog, List.of());
        for (Writes.StoredValue stored : writes.values) {
            target(sources.of(stored.value()), new ValueTarget(stored.column(), ValueUse.STORED), targets);
        }
        for (Writes.StoredQuery stored : writes.queries) {
            List<Set<Source>> row = sources.ofQuery(stored.query());
            for (int i = 0; row.size() == stored.columns().size() && i < row.size(); i++) {
                target(row.get(i), new ValueTarget(stored.columns().get(i), ValueUse.STORED), targets);
            }
        }
        for (Syntax node : tree.root().insideOut(inner -> !namesIndex(tree, inner))) {
            Comparison comparison = Comparison.of(node).orElse(null);
            if (comparison != null) {
                List<Side> left = sources.sides(comparison.left());
                for (Expression other : comparison.others()) {
                    targetEachOther(left, sources.sides(other), targets);
                }
            }
        }
        return targets;
    }

    private static void targetEachOther(List<Side> left, List<Side> right, Map<Expression, ValueTarget> targets) {
        for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
            Set<Source> both = new LinkedHashSet<>(left.get(i).sources());
            both.addAll(right.get(i).sources());
            both.stream()
                    .filter(FromColumn.class::isInstance)
                    .findFirst()
                    .ifPresent(from ->
                            target(both, new ValueTarget(((FromColumn) from).column(), ValueUse.COMPARED), targets));
        }
    }

    private static void target(Set<Source> values, ValueTarget target, Map<Expression, ValueTarget> targets) {
        for (Source value : values) {
            if (value instanceof Constant constant) {
                targets.putIfAbsent(constant.value(), target);
            }
        }
    }

    /** Whether a node is in the target of an upsert. */
    private static boolean namesIndex(SyntaxTree tree, Syntax node) {
        return tree.root() instanceof Syntax.Insert insert
                && insert.upserts().stream()
                        .flatMap(upsert -> upsert.target().stream())
                        .anyMatch(term -> term.span().contains(node.span()));
    }

    /**
     * Gives what is stored the form of its column, and makes comparisons independent of spellings. What doesn't parse
     * stays as it is.
     */
    public static TypedSql declared(
            ParsedSql sql, List<ParameterKind> kinds, TableColumn.Catalog catalog, DateTimes dateTimes)
            throws SQLException {
        SyntaxTree tree = parseWithoutCasts(sql, catalog).orElse(null);
        if (tree == null) {
            return unchanged(sql);
        }
        Writes writes = new Writes(tree.root(), catalog);
        ValueSources sources = new ValueSources(tree, catalog, kinds);
        IndexedExpressions indexed = new IndexedExpressions(catalog);
        Edits edits = new Edits(tree, sources.names);
        Constants constants = new Constants(tree, sources, indexed, edits, catalog, dateTimes);
        StoredValues stored = new StoredValues(sources, constants, edits);
        TypedComparisons compared = new TypedComparisons(sources, constants, indexed, edits, dateTimes.asMillis());
        // These are created again whenever their table is rebuilt. Other rewritings would grow each time.
        boolean isRecreated = tree.root() instanceof Create create
                && (create.kind() == Create.Kind.INDEX || create.kind() == Create.Kind.TRIGGER);
        List<Syntax> nodes = tree.nodes();
        stored.convertConstants(writes);
        for (int i = nodes.size() - 1; i >= 0; i--) { // an outer comparison has the say over a constant
            Syntax node = nodes.get(i);
            Comparison comparison = Comparison.of(node).orElse(null);
            if (comparison != null && (!isRecreated || comparison.isOfColumnWithLiterals())) {
                compared.rewrite(comparison, namesIndex(tree, node));
            } else if (!isRecreated && node instanceof Binary division && dividesDecimal(division, sources)) {
                edits.add(division, () -> edits.out.replace(division.operatorSpan(), "* 1.0 /"));
            } else if (!isRecreated && QueryColumns.namedQuery(node).isPresent()) {
                edits.add(node, () -> QueryColumns.fixRandomValues(node, edits.out));
            }
        }
        if (!isRecreated) {
            compared.convertAlternatives(nodes);
        }
        stored.convertResults();
        return constants.statement(edits.apply());
    }

    /** SQLite stores 5.00 as the integer 5, so {@code price / 2} would give 2. A literal such as 2.0 prevents that. */
    private static boolean dividesDecimal(Binary operation, ValueSources sources) throws SQLException {
        Expression rest = operation;
        while (operation.operator().equals("/")) {
            Binary product = rest instanceof Binary inner && "*/".contains(inner.operator()) ? inner : null;
            Expression factor = product == null ? rest : product.right();
            if (product == null || sources.isDecimal(factor)) {
                return !factor.isLiteral(Literal.Kind.DECIMAL) && sources.isDecimal(factor);
            }
            rest = product.left();
        }
        return false;
    }

    /** Removes each cast of a constant to the type of its column. SQLite would cast '2026-03-01' to the number 2026. */
    private static Optional<SyntaxTree> parseWithoutCasts(ParsedSql sql, TableColumn.Catalog catalog)
            throws SQLException {
        Optional<SyntaxTree> tree = sql.tree(Dialect.SQLITE);
        List<Cast> casts = tree.stream()
                .flatMap(parsed -> parsed.all(Cast.class).stream())
                .filter(ValueSources::givesTextForm)
                .toList();
        if (casts.isEmpty()) {
            return tree;
        }
        Edits edits = new Edits(tree.get(), catalog.names(tree.get()));
        Map<Expression, ValueTarget> targets = firstTargets(tree.get(), catalog);
        for (Cast cast : casts) {
            if (targets.getOrDefault(cast.value(), ValueTarget.NONE)
                    .column()
                    .type()
                    .hasTextFormOf(DeclaredType.of(cast.type()))) {
                edits.replace(cast, edits.out.sql(cast.value()));
            }
        }
        return SyntaxTree.parse(edits.apply(), Dialect.SQLITE);
    }

    /** Returns the declared scale of what a query selects, unless that is computed or has none. */
    public static OptionalInt scaleOfResult(String query, TableColumn.Catalog catalog) throws SQLException {
        SyntaxTree tree = SyntaxTree.parse(query, Dialect.SQLITE).orElse(null);
        List<Set<Source>> row =
                tree == null ? List.of() : new ValueSources(tree, catalog, List.of()).ofQuery(tree.root());
        IntStream.Builder scales = IntStream.builder();
        for (Source source : row.isEmpty() ? ValueSources.COMPUTED : row.get(0)) {
            if (!(source instanceof ValueSources.FromColumn from)
                    || !from.column().type().hasScale()) {
                return OptionalInt.empty();
            }
            scales.add(from.column().type().scale());
        }
        return scales.build().max();
    }
}
