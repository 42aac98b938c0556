package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Create;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.ValueSources.Constant;
import io.lightraft.jdbc.text.ValueSources.FromColumn;
import io.lightraft.jdbc.text.ValueSources.Source;
import io.lightraft.jdbc.value.DateTimes;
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

/**
 * A statement as it is sent for one schema, with the columns of its parameters.
 *
 * @param before see {@link DialectRules#queriesBefore}
 */
public record TypedSql(ParsedSql sql, List<Parameter> parameters, List<TypedSql> before) {

    TypedSql(ParsedSql sql, List<Parameter> parameters) {
        this(sql, parameters, List.of());
    }

    public TypedSql after(List<TypedSql> queries) {
        return new TypedSql(sql, parameters, queries);
    }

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
        return new TypedSql(ParsedSql.of(text), parameters, before);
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
            firstTargets(tree.get(), catalog.names(tree.get()), catalog).forEach((value, target) -> {
                if (value instanceof Expression.Parameter parameter) {
                    int index = parameter.number() - 1;
                    parameters.putIfAbsent(index, new Parameter(index, index, target));
                }
            });
        }
        return new TypedSql(sql, List.copyOf(parameters.values()));
    }

    /** Returns the first column that each parameter and literal meets, in the order of the text. */
    static Map<Expression, ValueTarget> firstTargets(SyntaxTree tree, Names names, TableColumn.Catalog catalog)
            throws SQLException {
        Map<Expression, ValueTarget> targets =
                new TreeMap<>(Comparator.comparingInt(value -> value.span().start()));
        Writes writes = new Writes(tree.root(), catalog);
        ValueSources sources = ValueSources.asWritten(tree, names, catalog);
        for (Writes.StoredValue stored : writes.values) {
            target(sources.of(stored.value()), new ValueTarget(stored.column(), ValueUse.STORED), targets);
        }
        for (Writes.StoredQuery stored : writes.queries) {
            List<Set<Source>> row = sources.ofQuery(stored.query());
            for (int i = 0; row.size() == stored.columns().size() && i < row.size(); i++) {
                target(row.get(i), new ValueTarget(stored.columns().get(i), ValueUse.STORED), targets);
            }
        }
        for (Syntax node : tree.root().insideOut(inner -> !tree.namesIndex(inner))) {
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

    /** Runs the pass over a statement in SQLite's SQL. What doesn't parse stays as it is. */
    public static TypedSql declared(
            ParsedSql sql, List<ParameterKind> kinds, TableColumn.Catalog catalog, DateTimes dateTimes)
            throws SQLException {
        SyntaxTree tree = sql.tree(Dialect.SQLITE).orElse(null);
        if (tree == null) {
            return unchanged(sql);
        }
        Names names = catalog.names(tree);
        Rewriter out = new Rewriter(tree, names);
        SqliteRules rules = new SqliteRules(tree, names, catalog, out);
        return new Pass(tree, names, rules.terms, out, rules).withForms(kinds, catalog, dateTimes);
    }

    /** Whether it is created again whenever its table is rebuilt. Most rewritings would grow each time. */
    static boolean isRecreated(SyntaxTree tree) {
        return tree.root() instanceof Create create
                && (create.kind() == Create.Kind.INDEX || create.kind() == Create.Kind.TRIGGER);
    }

    /** Returns the declared scale of what a query selects, unless that is computed or has none. */
    public static OptionalInt scaleOfResult(String query, TableColumn.Catalog catalog) throws SQLException {
        SyntaxTree tree = SyntaxTree.parse(query, Dialect.SQLITE).orElse(null);
        List<Set<Source>> row = tree == null
                ? List.of()
                : ValueSources.asWritten(tree, catalog.names(tree), catalog).ofQuery(tree.root());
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
