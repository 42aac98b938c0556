package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.In;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.SyntaxTree;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Rewrites comparisons with values that are sent as text, but have another spelling in the database. Only comparisons
 * change, so what is stored stays the same, and indexes remain usable.
 *
 * <pre>
 * decimal        v - 1 &gt;= ?   v - 1 &gt;= CAST(?1 AS NUMERIC)
 *                v = ?        v IN (?1, CAST(?1 AS NUMERIC))
 * whole second   at &gt;= ?      at &gt;= replace(?1, '.000', '')
 *                at = ?       at IN (replace(?1, '.000', ''), ?1)
 * UUID           id = ?       id IN (?1, unhex(?1, '-'))
 * </pre>
 */
public final class Comparisons {

    /** What a parameter's value needs. */
    public enum Kind {
        PLAIN,
        /** SQLite converts the text to a number only next to a numeric column. Elsewhere any text is above any number. */
        DECIMAL,
        /** The driver writes {@code 10:11:12.000}, and SQLite's {@code CURRENT_TIMESTAMP} writes {@code 10:11:12}. */
        WHOLE_SECOND,
        /** The text of a UUID, where the other side may hold either text or 16 bytes. */
        UUID
    }

    /** SQL for the spelling that sorts first, for the one that sorts last, and a list of all. */
    private record Spellings(Kind kind, String lowest, String highest, String all) {

        static Spellings of(Kind kind, String sql) {
            return switch (kind) {
                case PLAIN -> new Spellings(kind, sql, sql, sql);
                case DECIMAL -> new Spellings(kind, asNumber(sql), asNumber(sql), sql + ", " + asNumber(sql));
                case WHOLE_SECOND -> ofTime("replace(" + sql + ", '.000', '')", sql);
                case UUID -> new Spellings(kind, sql, sql, sql + ", unhex(" + sql + ", '-')");
            };
        }

        static Spellings ofTime(String shortest, String longest) {
            return new Spellings(Kind.WHOLE_SECOND, shortest, longest, shortest + ", " + longest);
        }
    }

    private static final Set<String> CHOOSING = Set.of("COALESCE", "IFNULL", "IIF", "IF");

    private final Printer printer;

    /** The constants that have several spellings. */
    private final Map<Span, Spellings> spellings;

    private Comparisons(SyntaxTree tree, Map<Span, Spellings> spellings) {
        this.spellings = spellings;
        printer = new Printer(tree, new Terms(), new Rewriter(tree, new Names(tree, table -> List.of())));
    }

    /** Returns the SQL for parameters of these kinds. */
    public static String rewrite(String sql, List<Kind> parameters) throws SQLException {
        return rewrite(sql, value -> {
            if (!(value instanceof Parameter parameter) || parameter.number() > parameters.size()) {
                return Optional.empty();
            }
            return Optional.of(parameters.get(parameter.number() - 1))
                    .filter(kind -> kind != Kind.PLAIN)
                    .map(kind -> Spellings.of(kind, "?" + parameter.number()));
        });
    }

    /** Returns a statement in which these texts, which are times without a fraction, also equal those with one. */
    static String rewriteTimes(String sql, Set<String> times) throws SQLException {
        return rewrite(
                sql,
                value -> value instanceof Literal text && times.contains(text.value())
                        ? Optional.of(Spellings.ofTime(
                                SqlNames.literal(text.value()), SqlNames.literal(text.value() + ".000")))
                        : Optional.empty());
    }

    private static String rewrite(String sql, Function<Expression, Optional<Spellings>> spell) throws SQLException {
        SyntaxTree tree = SyntaxTree.parse(sql, Dialect.SQLITE).orElse(null);
        if (tree == null) {
            return sql;
        }
        Map<Span, Spellings> spellings = new HashMap<>();
        for (Expression value : tree.all(Expression.class)) {
            spell.apply(value).ifPresent(found -> spellings.put(value.span(), found));
        }
        Comparisons comparisons = new Comparisons(tree, spellings);
        for (Syntax node : tree.nodes()) {
            Comparison.of(node).ifPresent(comparisons::compare);
            sortedBy(node).forEach(comparisons::useNumbers);
            if (node instanceof In in) {
                comparisons.useNumbers(in.value());
            }
        }
        return comparisons.printer.print(node -> QueryColumns.keepLabels(node, tree, comparisons.printer.out));
    }

    /** Returns the values that a node puts in order. */
    private static List<Expression> sortedBy(Syntax node) {
        if (node instanceof Call call) {
            return call.function().equals("MIN") || call.function().equals("MAX") ? call.arguments() : call.modifiers();
        } else if (node instanceof Query query) {
            return query.order().stream().map(Item::value).toList();
        }
        return node instanceof Select select ? select.grouping() : List.of();
    }

    private void compare(Comparison comparison) {
        Expression left = comparison.left();
        List<Expression> others = comparison.others();
        switch (comparison.form()) {
            case OPERATOR -> {
                if (comparison.isEquality()) {
                    match(comparison, left, others.get(0));
                } else {
                    boolean isLowerBound = comparison.operator().equals(">=")
                            || comparison.operator().equals("<");
                    useBound(left, isLowerBound ? Spellings::highest : Spellings::lowest);
                    useBound(others.get(0), isLowerBound ? Spellings::lowest : Spellings::highest);
                }
            }
            case BETWEEN -> between(comparison, others.get(0), others.get(1));
            case IN_LIST ->
                others.forEach(item -> spellingsOf(item).ifPresent(found -> printer.replace(item, found.all)));
            case IS -> {
                if (!mayBeText(left)) {
                    useNumbers(others.get(0));
                }
            }
            case NULLIF, CASE -> others.forEach(this::useNumbers);
            case IN_QUERY -> {}
        }
    }

    private Optional<Spellings> spellingsOf(Expression value) {
        return Optional.ofNullable(spellings.get(value.bare().span()));
    }

    /** Returns the constants with several spellings that an expression may pass on, as {@code coalesce(x, ?)} does. */
    private Stream<Expression> passedOn(Expression value) {
        Expression inner = value.bare();
        if (inner instanceof Case choice) {
            return choice.results().stream().flatMap(this::passedOn);
        } else if (inner instanceof Call call && CHOOSING.contains(call.function())) {
            return call.choices().stream().flatMap(this::passedOn);
        }
        return Stream.of(inner).filter(constant -> spellings.containsKey(constant.span()));
    }

    private boolean isDecimal(Expression constant) {
        return spellingsOf(constant).filter(found -> found.kind == Kind.DECIMAL).isPresent();
    }

    private static String asNumber(String sql) {
        return "CAST(" + sql + " AS NUMERIC)";
    }

    private void castToNumber(Expression value) {
        printer.convert(value, text -> text.map(Comparisons::asNumber));
    }

    /** For the places where no list of spellings fits, and no column would convert a decimal. */
    private void useNumbers(Expression value) {
        passedOn(value).filter(this::isDecimal).forEach(this::castToNumber);
    }

    private void useBound(Expression value, Function<Spellings, String> bound) {
        if (passedOn(value).anyMatch(this::isDecimal)) {
            castToNumber(value); // only an outermost CAST makes SQLite convert a TEXT column on the other side
        } else {
            passedOn(value).forEach(one -> spellingsOf(one).map(bound).ifPresent(sql -> printer.replace(one, sql)));
        }
    }

    /** Whether a decimal may have to match it as a text, with all its digits. */
    private static boolean mayBeText(Expression value) {
        return value instanceof Reference || value instanceof Parameter || value.isLiteral(Literal.Kind.TEXT);
    }

    private void match(Comparison comparison, Expression left, Expression right) {
        boolean isMirrored = spellingsOf(right).isEmpty();
        Optional<Spellings> constant = spellingsOf(isMirrored ? left : right);
        if (constant.isPresent()) {
            String list = (comparison.isNegated() ? " NOT IN (" : " IN (") + constant.get().all + ")";
            printer.add(
                    comparison.whole(),
                    () -> printer.out.replace(comparison.whole(), operand(isMirrored ? right : left) + list));
        }
        if (spellingsOf(right).isEmpty() && !mayBeText(left)) {
            useNumbers(right);
        }
        if (spellingsOf(left).isEmpty() && (right instanceof Reference || !mayBeText(right))) {
            useNumbers(left);
        }
    }

    private void between(Comparison range, Expression low, Expression high) {
        useBound(low, Spellings::lowest);
        useBound(high, Spellings::highest);
        spellingsOf(range.left())
                .ifPresent(value -> printer.add(
                        range.whole(),
                        () -> printer.out.replace(
                                range.whole(),
                                "(%s(%s >= %s AND %s <= %s))"
                                        .formatted(
                                                range.isNegated() ? "NOT " : "",
                                                value.highest,
                                                operand(low),
                                                value.lowest,
                                                operand(high)))));
    }

    private String operand(Expression value) throws SQLException {
        return value.isAtomic() ? printer.out.sql(value) : "(" + printer.out.sql(value) + ")";
    }
}
