package io.lightraft.sql.text;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Shortens the lists in a {@link StatementShape} while it is written, by removing each element that repeats an earlier
 * one. What remains is still valid SQL.
 */
final class Repetitions {

    /** Keywords that no term of AND or OR reaches across. */
    private static final List<String> BETWEEN_CONDITIONS = List.of(("SELECT FROM WHERE GROUP HAVING WINDOW ORDER LIMIT"
                    + " UNION EXCEPT INTERSECT RETURNING FOR AS ON JOIN INNER LEFT CROSS WHEN THEN ELSE END")
            .split(" "));

    /** @param width how many commas end one element */
    private record Form(int fewest, int width, boolean isOrdered) {
        static final Form SET = new Form(1, 1, false);
        static final Form SEQUENCE = new Form(1, 1, true);
        static final Form TWO_OR_MORE = new Form(2, 1, true);
        static final Form PAIRS = new Form(1, 2, true);
    }

    /** The functions that take any number of arguments. */
    private static final Map<String, Form> FUNCTIONS = Map.of(
            "json_array", Form.SEQUENCE,
            "jsonb_array", Form.SEQUENCE,
            "json_object", Form.PAIRS,
            "jsonb_object", Form.PAIRS,
            "char", Form.SEQUENCE,
            "concat", Form.SEQUENCE,
            "concat_ws", Form.TWO_OR_MORE,
            "coalesce", Form.TWO_OR_MORE,
            "max", Form.TWO_OR_MORE,
            "min", Form.TWO_OR_MORE);

    /** The elements of one list. If their order matters, only a neighbour counts as repeated. */
    private final class Elements {
        private final Form form;
        private final List<String> kept = new ArrayList<>();
        private int separators;

        /** Where the separator before the current element begins in the shape, and where it ends. */
        private int separatorStart = shape.length();

        private int start = shape.length();

        Elements(Form form) {
            this.form = form;
        }

        /** Begins another list at the end of the shape. */
        void restart() {
            kept.clear();
            separators = 0;
            separatorStart = shape.length();
            start = shape.length();
        }

        void beforeSeparator() {
            if (++separators % form.width == 0) {
                end();
                separatorStart = shape.length();
            }
        }

        void afterSeparator() {
            if (separators % form.width == 0) {
                start = shape.length();
            }
        }

        void end() {
            String element = shape.substring(Math.min(start, shape.length())).replace(" ", "");
            int first = form.isOrdered ? kept.size() - 1 : 0;
            if (kept.size() >= form.fewest && kept.subList(first, kept.size()).contains(element)) {
                shape.setLength(Math.min(separatorStart, shape.length()));
            } else {
                kept.add(element);
            }
        }
    }

    /** The statement, or the inside of a pair of parentheses. */
    private final class Level {
        /** The values after IN, the rows after VALUES, or a function's arguments. */
        @Nullable
        Elements list;

        boolean hasRows;
        final Elements alternatives = new Elements(Form.SET);
        /** A sequence, as BETWEEN has an AND too. */
        final Elements conditions = new Elements(Form.SEQUENCE);

        void endCondition() {
            if (conditions.separators > 0) {
                conditions.end();
            }
            if (alternatives.separators > 0) {
                alternatives.end();
            }
        }

        void endList() {
            if (list != null) {
                list.end();
            }
            list = null;
        }
    }

    private final StringBuilder shape;
    /** The innermost one first. */
    private final Deque<Level> levels = new ArrayDeque<>();

    Repetitions(StringBuilder shape) {
        this.shape = shape;
        levels.push(new Level());
    }

    boolean isInList() {
        for (Level level : levels) {
            if (level.list != null) {
                return true;
            }
        }
        return false;
    }

    /** Call it before a token is appended. */
    void before(Token token) {
        Level level = levels.element();
        if (token.isWord("AND")) {
            level.conditions.beforeSeparator();
        } else if (token.isWord("OR")) {
            level.conditions.end();
            level.alternatives.beforeSeparator();
        } else if (separatesConditions(token) || token.isOther(')')) {
            level.endCondition();
        }
        Elements list = level.list;
        if (list == null) {
            return;
        }
        if (token.isOther(',')) {
            list.beforeSeparator();
        } else if (token.isOther(')') || (level.hasRows && !token.isOther('('))) {
            level.endList();
        } else if (token.isWord("SELECT") || token.isWord("WITH") || token.isWord("VALUES")) {
            level.list = null; // IN has a subquery
        }
    }

    /** Call it after a token was appended. */
    void after(@Nullable Token previous, Token token) {
        Level level = levels.element();
        if (token.isOther('(')) {
            Level inner = new Level();
            Form form = previous == null ? null : formAfter(previous);
            inner.list = form == null ? null : new Elements(form);
            levels.push(inner);
        } else if (token.isOther(')') && levels.size() > 1) {
            levels.pop();
        } else if (token.isWord("VALUES")) {
            level.list = new Elements(Form.SET);
            level.hasRows = true;
        } else if (token.isWord("AND")) {
            level.conditions.afterSeparator();
        } else if (token.isWord("OR")) {
            level.alternatives.afterSeparator();
            level.conditions.restart();
        } else if (separatesConditions(token)) {
            level.alternatives.restart();
            level.conditions.restart();
            if (token.isOther(',') && level.list != null) {
                level.list.afterSeparator();
            }
        }
    }

    /** Call it at the end of the text. */
    void finish() {
        levels.element().endCondition();
        levels.element().endList();
    }

    private static @Nullable Form formAfter(Token token) {
        return token.isWord("IN") ? Form.SET : FUNCTIONS.get(AsciiCase.lower(token.text()));
    }

    private static boolean separatesConditions(Token token) {
        return token.isOther(',') || token.kind() == Token.Kind.SEMICOLON || token.isAnyWord(BETWEEN_CONDITIONS);
    }
}
