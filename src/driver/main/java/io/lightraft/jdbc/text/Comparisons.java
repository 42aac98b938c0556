package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import java.util.List;
import java.util.Set;
import java.util.UUID;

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

    static final Set<String> OPERATORS =
            Set.of("+", "-", "*", "/", "%", "||", "&", "|", "~", "<<", ">>", "->", "->>", ".", "COLLATE");
    private static final String[] EQUALITY = {"=", "==", "<>", "!="};

    private final Tokens tokens;
    private final Range value;
    private final boolean decimal;

    /** SQL for the spelling that sorts first, for the one that sorts last, and a list of all. */
    private final String lowest;

    private final String highest;
    private final String all;

    private Comparisons(Tokens tokens, Range value, Kind kind, String lowest, String highest, String all) {
        this.tokens = tokens;
        this.value = value;
        this.decimal = kind == Kind.DECIMAL;
        this.lowest = lowest;
        this.highest = highest;
        this.all = all;
    }

    /** Returns the SQL for parameters of these kinds. */
    public static String rewrite(String sql, List<Kind> parameters) {
        Tokens tokens = new Tokens(sql);
        for (int i = 0; i < tokens.size(); i++) {
            int number = tokens.parameter(i);
            Kind kind = number == 0 || number > parameters.size() ? Kind.PLAIN : parameters.get(number - 1);
            rewrite(tokens, new Range(i, i), "?" + number, kind);
        }
        if (tokens.isEdited()) {
            keepLabels(tokens);
        }
        return tokens.output();
    }

    /** SQLite labels a computed column with its text, so each that has changed gets an alias. */
    private static void keepLabels(Tokens tokens) {
        Operands operands = new Operands(tokens);
        boolean writes = tokens.is(0, "INSERT", "REPLACE", "UPDATE", "DELETE");
        for (int at = tokens.size() - 1; at >= 0; at--) { // a subquery comes before the item that has it
            for (Range item : tokens.is(at, writes ? "RETURNING" : "SELECT", "RETURNING")
                    ? operands.selected(at)
                    : List.<Range>of()) {
                String label = tokens.source(item);
                if (!operands.hasAlias(item) && !tokens.output(item).equals(label)) {
                    tokens.wrap(item, output -> output + " AS " + SqlNames.quote(label));
                }
            }
        }
    }

    /** Rewrites the comparison with a parameter, if it is in one. */
    private static void rewrite(Tokens tokens, Range value, String sql, Kind kind) {
        switch (kind) {
            case PLAIN -> {}
            case DECIMAL -> {
                String cast = "CAST(" + sql + " AS NUMERIC)";
                new Comparisons(tokens, value, kind, cast, cast, sql + ", " + cast).rewrite();
            }
            case WHOLE_SECOND -> rewriteTime(tokens, value, "replace(" + sql + ", '.000', '')", sql);
            case UUID -> new Comparisons(tokens, value, kind, sql, sql, sql + ", unhex(" + sql + ", '-')").rewrite();
        }
    }

    /** Rewrites the comparison with a time of a whole second, if it is in one. */
    static void rewriteTime(Tokens tokens, Range value, String withoutFraction, String withFraction) {
        new Comparisons(
                        tokens,
                        value,
                        Kind.WHOLE_SECOND,
                        withoutFraction,
                        withFraction,
                        withoutFraction + ", " + withFraction)
                .rewrite();
    }

    private void rewrite() {
        Range operand = operand(value);
        int before = operand.first() - 1;
        int after = operand.last() + 1;
        if (OPERATORS.contains(tokens.word(before)) || OPERATORS.contains(tokens.word(after))) {
            return; // arithmetic converts the text by itself
        }
        if (tokens.is(before, ">=", "<", "BETWEEN") || tokens.is(after, "<=", ">")) {
            useInOrdering(operand, lowest);
        } else if (tokens.is(before, "<=", ">") || tokens.is(after, ">=", "<") || isUpperBound(before)) {
            useInOrdering(operand, highest);
        } else if (decimal && needsNumber(operand)) {
            use(lowest);
        } else if (operand.equals(value)) {
            rewriteMatch(before, after);
        }
    }

    private void useInOrdering(Range operand, String spelling) {
        if (!decimal || operand.equals(value)) {
            use(spelling);
        } else if (!tokens.isEdited(operand.first())) {
            // Only an outermost CAST makes SQLite convert a TEXT column on the other side.
            tokens.replace(operand.first(), "CAST(" + tokens.word(operand.first()));
            tokens.append(operand.last(), " AS NUMERIC)");
        }
    }

    private void use(String spelling) {
        tokens.replace(value.first(), value.last(), spelling);
    }

    /** Widens a value to the expression that may pass it on unchanged, such as {@code coalesce(x, ?)}. */
    private Range operand(Range inner) {
        int open = tokens.parent(inner.first());
        int close = tokens.partner(open);
        if (close < 0) {
            return inner;
        } else if (tokens.is(open, "CASE")) {
            boolean result =
                    tokens.is(inner.first() - 1, "THEN", "ELSE") && tokens.is(inner.last() + 1, "WHEN", "ELSE", "END");
            return result ? operand(new Range(open, close)) : inner;
        } else if (isItemOf(inner, "COALESCE", "IFNULL", "IIF", "IF")) {
            return operand(new Range(open - 1, close));
        }
        boolean parenthesized = open == inner.first() - 1
                && close == inner.last() + 1
                && tokens.word(open - 1).matches("\\W{1,2}|AND|OR|NOT|BETWEEN|WHERE|HAVING|ON|WHEN|THEN|ELSE|SELECT");
        return parenthesized ? operand(new Range(open, close)) : inner;
    }

    /** Whether the range is a whole item of a parenthesized list that follows one of these words. */
    private boolean isItemOf(Range item, String... words) {
        int open = tokens.parent(item.first());
        return tokens.is(open - 1, words)
                && tokens.is(item.first() - 1, "(", ",")
                && tokens.is(item.last() + 1, ")", ",")
                && !tokens.is(open + 1, "SELECT", "WITH", "VALUES");
    }

    private boolean isUpperBound(int and) {
        if (!tokens.is(and, "AND")) {
            return false;
        }
        int at = and - 1;
        while (at > tokens.parent(and) && !tokens.is(at, "AND", "BETWEEN")) {
            at = previous(at);
        }
        return tokens.is(at, "BETWEEN");
    }

    private int previous(int index) {
        int partner = tokens.partner(index);
        return (partner >= 0 && partner < index ? partner : index) - 1;
    }

    /** Whether a decimal is compared where no list of spellings fits, and no column would convert it. */
    private boolean needsNumber(Range operand) {
        int before = operand.first() - 1;
        int after = operand.last() + 1;
        int parent = tokens.parent(operand.first());
        int is = tokens.is(before, "FROM") && tokens.is(before - 1, "DISTINCT") ? before - 2 : before;
        is = tokens.is(is, "NOT") ? is - 1 : is;
        boolean nested = !operand.equals(value);
        return isItemOf(operand, "MAX", "MIN")
                || (isItemOf(operand, "NULLIF") && tokens.is(before, ","))
                || (tokens.is(before, "WHEN") && tokens.is(after, "THEN") && before != parent + 1)
                || tokens.is(tokens.is(after, "NOT") ? after + 1 : after, "IN")
                || (tokens.is(is, "IS") && !followsColumn(is))
                || (nested && tokens.is(before, "BY"))
                || (nested && tokens.is(before, EQUALITY) && !followsColumn(before) && !isAssignment(before))
                || (nested
                        && tokens.is(after, EQUALITY)
                        && !tokens.word(after + 1).matches("['?].*"));
    }

    private boolean followsColumn(int operator) {
        int start = operator - 1;
        while (tokens.is(start - 1, ".")) {
            start -= 2;
        }
        return !tokens.word(start).matches("\\)|}|END|\\d.*") && !OPERATORS.contains(tokens.word(start - 1));
    }

    private boolean isAssignment(int equals) {
        int at = previous(equals - 1);
        if (tokens.is(at, ",")) {
            while (at > tokens.parent(equals) && !tokens.is(at, "SET", "SELECT", "RETURNING", "BY")) {
                at = previous(at);
            }
        }
        return tokens.is(at, "SET");
    }

    /** Rewrites the comparisons that need more than one spelling. */
    private void rewriteMatch(int before, int after) {
        int between = tokens.is(after, "NOT") ? after + 1 : after;
        if (tokens.is(before, EQUALITY) && !isAssignment(before)) {
            if (!tokens.isEdited(before)) {
                tokens.replace(before, value.last(), in(before));
            }
        } else if (isItemOf(value, "IN")) {
            use(all);
        } else if (tokens.is(after, EQUALITY)) {
            int end = endOfOperand(after + 1);
            if (end >= 0) {
                tokens.replace(value.first(), after, "");
                tokens.append(end, " " + in(after));
            }
        } else if (tokens.is(between, "BETWEEN")) {
            int and = endOfOperand(between + 1) + 1;
            int end = tokens.is(and, "AND") ? endOfOperand(and + 1) : -1;
            if (end >= 0) {
                tokens.replace(value.first(), between, (between > after ? "NOT (" : "(") + highest + " >=");
                tokens.replace(and, "AND " + lowest + " <=");
                tokens.append(end, ")");
            }
        }
    }

    private String in(int operator) {
        return (tokens.is(operator, "<>", "!=") ? "NOT IN (" : "IN (") + all + ")";
    }

    /** Returns the last token of the arithmetic expression that starts here, or -1 if there is none. */
    private int endOfOperand(int first) {
        return new Operands(tokens).startingAt(first).last();
    }
}
