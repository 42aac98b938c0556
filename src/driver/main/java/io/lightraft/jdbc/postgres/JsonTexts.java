package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Like;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Upsert;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Makes {@code ->>} give a text where that matters. SQLite's gives numbers as numbers, and booleans as 1 and 0. That stays
 * in all other places, because programs compare it with numbers, and indexes hold it.
 */
final class JsonTexts {
    private static final Pattern NO_STRING = Pattern.compile("true|false|-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");
    static final String AS_TEXT = "iif(substr($1 -> $2, 1, 1) IN ('\"', 'n'), $1 ->> $2, $1 -> $2)";

    /** Like {@link #AS_TEXT}, with the spaces of {@code jsonb} in an object or array. */
    static final String WITH_SPACES = "CASE WHEN $1 -> $2 GLOB '[[{]*' THEN replace(replace(json_pretty($1 -> $2, ''),"
            + " ',' || char(10), ', '), char(10), '') ELSE " + AS_TEXT + " END";

    private final Expressions expressions;
    private final Rewriter out;
    private final Set<Span> converted = new HashSet<>();
    private final IdentityHashMap<Call, List<Binary>> withinCoalesce = new IdentityHashMap<>();

    JsonTexts(Expressions expressions) {
        this.expressions = expressions;
        out = expressions.out;
    }

    /** Whether a text is also how JSON writes a number or a boolean. */
    static boolean spellsNoString(String text) {
        return NO_STRING.matcher(text).matches();
    }

    /** Returns the uses of {@code ->>} whose value an expression passes on. */
    private List<Binary> extractions(Expression value) {
        if (!(value.bare() instanceof Call call
                && call.function().equals("COALESCE")
                && call.arguments().size() > 1)) {
            return isExtraction(value) ? List.of((Binary) value.bare()) : List.of();
        }
        List<Binary> found = withinCoalesce.get(call);
        if (found == null) {
            found = call.arguments().stream()
                    .flatMap(choice -> extractions(choice).stream())
                    .toList();
            withinCoalesce.put(call, found);
        }
        return found;
    }

    static boolean isExtraction(Expression value) {
        return value.bare() instanceof Binary operation && operation.operator().equals("->>");
    }

    private String filled(String template, Binary extraction) throws SQLException {
        return Fragment.fill(template, List.of(out.fragment(extraction.left()), out.fragment(extraction.right())))
                .sql();
    }

    /** Whether a unique index has the text that an expression extracts. */
    private boolean isIndexedAsText(Expression value) throws SQLException {
        return isExtraction(value)
                && !converted.contains(value.bare().span())
                && expressions.context.isIndexedAs(filled(AS_TEXT, (Binary) value.bare()));
    }

    /** Makes an expression give a text, and returns whether it had a {@code ->>} for that. */
    boolean convert(Expression value) throws SQLException {
        return convert(value, AS_TEXT);
    }

    private boolean convert(Expression value, String template) throws SQLException {
        List<Binary> extractions = extractions(value);
        for (Binary extraction : extractions) {
            if (converted.add(extraction.span())) {
                out.replace(extraction, filled(template, extraction));
            }
        }
        return !extractions.isEmpty();
    }

    /** Converts what a node takes, unless it compares or computes with it, or an index has it. Call it before the node is rewritten. */
    void convertWithin(Syntax node) throws SQLException {
        List<Syntax> children = node.children();
        if (children.stream()
                .noneMatch(child ->
                        child instanceof Expression value && !extractions(value).isEmpty())) {
            return;
        }
        List<? extends Syntax> texts = List.of();
        if (node instanceof Upsert upsert) {
            for (Expression term : upsert.target()) {
                if (isIndexedAsText(term)) {
                    convert(term);
                }
            }
        } else if (node instanceof Select select) {
            texts = select.groupBy();
        } else if (node instanceof Case choice) {
            texts = choice.results();
        } else if (node instanceof Item
                || node instanceof Like
                || (node instanceof Call call && !call.function().matches("COALESCE|NULLIF"))) {
            texts = children;
        } else if (node instanceof Cast || node instanceof Binary) {
            texts = expressions.types.of((Expression) node).is(Kind.TEXT) ? children : texts;
        }
        boolean isSelected = node instanceof Item item && !expressions.tree.isSortedBy(item.value());
        for (Syntax text : texts) {
            if (text instanceof Expression value
                    && (isSelected
                            || !expressions.context.mayBeIndexed(node instanceof Expression whole ? whole : value))) {
                boolean isOfJsonb = isSelected
                        && value.bare() instanceof Binary extraction
                        && isExtraction(extraction)
                        && expressions.types.of(extraction.left()).equals(DataType.JSONB);
                convert(value, isOfJsonb ? WITH_SPACES : AS_TEXT);
            }
        }
    }

    /**
     * Converts the sides of a comparison with a text such as {@code 'true'} or {@code '2'}.
     *
     * @return a further condition by which an index on the {@code ->>} finds the rows
     */
    Optional<String> compare(Expression whole, List<Expression> sides, boolean isLookup) throws SQLException {
        List<Expression> extracted =
                sides.stream().filter(side -> !extractions(side).isEmpty()).toList();
        List<Expression> others =
                sides.stream().filter(side -> extractions(side).isEmpty()).toList();
        if (extracted.size() == 1 && isIndexedAsText(extracted.get(0)) && !meetsNumber(others)) {
            convert(extracted.get(0));
            return Optional.empty();
        } else if (extracted.isEmpty() || !(meetsText(others) || (others.isEmpty() && !isAnyIndexed(extracted)))) {
            return Optional.empty();
        }
        boolean namesIndex = expressions.tree.namesIndex(whole);
        if (namesIndex && expressions.context.mayBeIndexed(whole)) {
            return Optional.empty();
        }
        Optional<String> lookup = Optional.empty();
        if (isLookup
                && !namesIndex
                && !expressions.isDefinition
                && extracted.size() == 1
                && expressions.context.mayBeIndexed(extracted.get(0))) {
            StringJoiner values = new StringJoiner(", ", "(" + out.sql(extracted.get(0)) + ") IN (", ")");
            for (Expression other : others) {
                values.add(out.sql(other))
                        .add(out.fragment(other)
                                .in("iif(json_valid($1), $1 ->> '$', $1)")
                                .sql());
            }
            lookup = Optional.of(values.toString());
        }
        for (Expression side : extracted) {
            convert(side);
        }
        return lookup;
    }

    /**
     * Makes a {@code ->>} and the elements of an array meet as texts. A further condition lets an index on it find the rows.
     *
     * @param elements the FROM clause that lists them
     */
    void search(Binary whole, boolean isNegated, String elements) throws SQLException {
        Expression left = whole.left();
        boolean usesIndex = !isNegated && !isIndexedAsText(left) && expressions.context.mayBeIndexed(left);
        String stored = "(%s) IN (SELECT value %2$s UNION ALL SELECT value ->> '$' %2$s WHERE json_valid(value))"
                .formatted(out.sql(left), elements);
        convert(left);
        out.replace(whole.right(), "(SELECT iif(type IN ('true', 'false'), type, '' || value) " + elements + ")");
        if (usesIndex) {
            out.wrap(whole, "(" + stored + " AND ", ")");
        }
    }

    private boolean isAnyIndexed(List<Expression> values) throws SQLException {
        for (Expression value : values) {
            if (expressions.context.mayBeIndexed(value)) {
                return true;
            }
        }
        return false;
    }

    private boolean meetsNumber(List<Expression> others) throws SQLException {
        for (Expression other : others) {
            if (other.bare() instanceof Parameter parameter) {
                expressions.context.becomesJson(parameter);
            }
            if (expressions.types.of(other).isNumber()
                    || expressions.types.of(other).is(Kind.BOOLEAN)) {
                return true;
            }
        }
        return false;
    }

    private boolean meetsText(List<Expression> others) throws SQLException {
        boolean meetsText = false;
        for (Expression other : others) {
            Expression text = other.bare() instanceof Cast cast
                            && expressions.types.of(cast).is(Kind.TEXT)
                    ? cast.value().bare()
                    : other.bare();
            if (text instanceof Parameter parameter) {
                boolean isCastValue = other.bare() instanceof Cast
                        && !expressions.types.of(parameter).is(Kind.UNKNOWN);
                meetsText |= expressions.context.spellsNoString(parameter) || isCastValue;
            } else if (text instanceof Literal literal && literal.kind() == Literal.Kind.TEXT) {
                meetsText |= spellsNoString(literal.value());
            } else if (expressions.types.of(other).is(Kind.TEXT)) {
                meetsText = true;
            } else if (expressions.types.of(other).isNumber()
                    || expressions.types.of(other).is(Kind.BOOLEAN)) {
                return false;
            }
        }
        return meetsText;
    }
}
