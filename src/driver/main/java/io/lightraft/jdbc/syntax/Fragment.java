package io.lightraft.jdbc.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The SQL of an expression, and what that allows for building SQL that needs its value several times.
 *
 * @param constant the literal or parameter, if it is nothing else
 */
public record Fragment(String sql, Traits traits, Optional<Expression> constant) {

    /**
     * What is within an expression.
     *
     * @param isVolatile whether each evaluation may give another value, as with {@code random()}
     * @param isPinned whether it can't move into a subquery: it has {@code count(*)} or a window, is part of a
     *     definition, or lacks an anchor that it needs
     * @param anchor a column of its row, or "". SQLite evaluates a subquery that has none only once for all rows
     */
    public record Traits(boolean isVolatile, boolean hasQuery, boolean isPinned, String anchor) {
        public static final Traits PLAIN = new Traits(false, false, false, "");
        public static final Traits PINNED = new Traits(false, false, true, "");

        public Traits and(Traits other) {
            return new Traits(
                    isVolatile || other.isVolatile,
                    hasQuery || other.hasQuery,
                    isPinned || other.isPinned,
                    anchor.isEmpty() ? other.anchor : anchor);
        }
    }

    /** Repeating only what is this short keeps the result linear in the text, however deeply it is nested. */
    private static final int MAX_REPEATED_CHARS = 500;

    private static final Pattern HOLE = Pattern.compile("\\$([1-9]\\d*)");

    /** What is pinned has to be repeated, and grows with each level. */
    private static final int MAX_PINNED_CHARS = 100_000;

    public Fragment(String sql, Traits traits) {
        this(sql, traits, Optional.empty());
    }

    public static Fragment constant(String sql, Expression constant) {
        return new Fragment(sql, Traits.PLAIN, Optional.of(constant));
    }

    /** Returns a name, or other SQL that may be repeated. */
    public static Fragment plain(String sql) {
        return new Fragment(sql, Traits.PLAIN);
    }

    /** Returns an expression that has this one in it once. */
    public Fragment map(UnaryOperator<String> expression) {
        return new Fragment(expression.apply(sql), traits);
    }

    /** Whether a second copy gives the same value, and keeps the text short. */
    public boolean isRepeatable() {
        return !traits.isVolatile && sql.length() <= MAX_REPEATED_CHARS;
    }

    /** Whether {@link #let} moves it into a subquery. */
    public boolean needsName() {
        return !traits.isPinned && (traits.hasQuery || !isRepeatable());
    }

    /**
     * Returns an expression that may use this one's value any number of times. A subquery gives the value a name,
     * unless a copy does as well. Copies are preferred because they are faster, and an index on the expression has them.
     */
    public Fragment let(UnaryOperator<String> expression) throws SQLException {
        if (needsName()) {
            return new Fragment("(SELECT " + expression.apply("value_") + " FROM " + asTable() + ")", traits);
        }
        return new Fragment(expression.apply(copy()), traits);
    }

    private String copy() throws SQLException {
        if (traits.isVolatile || sql.length() > MAX_PINNED_CHARS) {
            throw new SQLException(
                    "Cannot convert " + sql.substring(0, Math.min(sql.length(), 80))
                            + ": in a table or index, and around count(*) or a window function, a value must not be"
                            + " random, and conversions can be nested only a few times. Compute the inner part in a subquery or a column.",
                    SyntaxTree.TOO_COMPLEX);
        }
        return "(" + sql + ")";
    }

    /** Like {@link #let}, for several values. They take the places of {@code $1}, {@code $2} and so on. */
    public static Fragment fill(String template, List<Fragment> values) throws SQLException {
        Traits all = values.stream().map(Fragment::traits).reduce(Traits.PLAIN, Traits::and);
        List<String> holes =
                HOLE.matcher(template).results().map(hole -> hole.group(1)).toList();
        List<String> uses = new ArrayList<>();
        List<String> named = new ArrayList<>();
        for (Fragment value : values) {
            String number = String.valueOf(uses.size() + 1);
            if (holes.indexOf(number) == holes.lastIndexOf(number)) {
                uses.add("(" + value.sql + ")");
            } else if (value.needsName() && !all.isPinned) {
                uses.add("value_" + number);
                named.add(value.sql + " AS value_" + number);
            } else {
                uses.add(value.copy());
            }
        }
        String sql = HOLE.matcher(template)
                .replaceAll(hole -> Matcher.quoteReplacement(uses.get(Integer.parseInt(hole.group(1)) - 1)));
        String anchor = all.anchor.isEmpty() ? "" : ", " + all.anchor;
        return new Fragment(
                named.isEmpty()
                        ? sql
                        : "(SELECT " + sql + " FROM (SELECT " + String.join(", ", named) + anchor + " LIMIT 1))",
                all);
    }

    /** Returns an expression in which this one takes the place of {@code $1}. */
    public Fragment in(String template) throws SQLException {
        return fill(template, List.of(this));
    }

    /**
     * Returns a table of one row, whose {@code value_} is this. SQLite never merges it into the query around it. The
     * LIMIT tells that to a node, which would otherwise count a copy for each use, and refuse nested ones as too large.
     */
    public String asTable() {
        return "(SELECT " + sql + " AS value_" + (traits.anchor.isEmpty() ? "" : ", " + traits.anchor) + " LIMIT 1)";
    }
}
