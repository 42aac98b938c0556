package io.lightraft.jdbc.text;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What a statement's parameters may meet, for those that have no {@link ParameterTarget}.
 *
 * @param tables the tables and views that it reads or writes
 * @param names all its words and names, in upper case
 * @param openParameters the numbers of those whose value may be compared with a column, or stored in one, as it is
 */
public record StatementOutline(List<String> tables, Set<String> names, Set<Integer> openParameters) {

    private static final String[] TEXT_OPERATORS = {"||", "->", "->>", "LIKE", "GLOB", "REGEXP", "MATCH"};

    /** The functions that take or give a text, apart from those for JSON. */
    private static final Set<String> TEXT_FUNCTIONS =
            Set.of(("CAST CONCAT CONCAT_WS FORMAT HEX INSTR LENGTH LOWER LTRIM"
                            + " PRINTF QUOTE REPLACE RTRIM SUBSTR SUBSTRING TRIM TYPEOF UNHEX UPPER")
                    .split(" "));

    public static StatementOutline of(String sql) {
        Tokens tokens = new Tokens(sql);
        Set<String> names = new HashSet<>();
        Set<Integer> open = new HashSet<>();
        for (int i = 0; i < tokens.size(); i++) {
            if (tokens.parameter(i) == 0) {
                names.add(tokens.name(i).toUpperCase(Locale.ROOT));
            } else if (isOpen(tokens, i)) {
                open.add(tokens.parameter(i));
            }
        }
        return new StatementOutline(ParameterTargets.tables(tokens), Set.copyOf(names), Set.copyOf(open));
    }

    public boolean mentions(String name) {
        return names.contains(name.toUpperCase(Locale.ROOT));
    }

    private static boolean isOpen(Tokens tokens, int parameter) {
        boolean isUsedAsText = tokens.is(parameter - 1, TEXT_OPERATORS)
                || tokens.is(parameter + 1, TEXT_OPERATORS)
                || isInTextFunction(tokens, parameter)
                || isComparedWithText(tokens, parameter);
        return !isUsedAsText && !isTestedForNull(tokens, parameter) && !isOnlyReturned(tokens, parameter);
    }

    private static boolean isTestedForNull(Tokens tokens, int parameter) {
        int operand = tokens.is(parameter + 2, "NOT") ? parameter + 3 : parameter + 2;
        boolean isNullFollows = tokens.is(parameter + 1, "IS") && tokens.is(operand, "NULL");
        return isNullFollows || tokens.is(parameter + 1, "ISNULL", "NOTNULL");
    }

    /** Whether it is a column of the result, as in {@code SELECT ?, name FROM t}. */
    private static boolean isOnlyReturned(Tokens tokens, int parameter) {
        boolean isInSelectList = tokens.is(0, "SELECT") && tokens.find(0, parameter, "FROM") < 0;
        return isInSelectList
                && tokens.parent(parameter) < 0
                && tokens.is(parameter - 1, "SELECT", ",")
                && tokens.is(parameter + 1, ",", "AS", "FROM");
    }

    /** A function around a subquery doesn't count: it gets the result, not the parameter. */
    private static boolean isInTextFunction(Tokens tokens, int parameter) {
        int open = tokens.parent(parameter);
        while (open >= 0 && !tokens.is(open + 1, "SELECT", "WITH")) {
            if (opensTextFunction(tokens, open)) {
                return true;
            }
            open = tokens.parent(open);
        }
        return false;
    }

    /** As in {@code document ->> 'owner' = ?}, on either side, or in a list after IN. */
    private static boolean isComparedWithText(Tokens tokens, int parameter) {
        if (tokens.is(parameter + 1, ParameterTargets.COMPARISONS)) {
            int afterName = tokens.is(parameter + 3, ".") ? parameter + 5 : parameter + 3;
            return tokens.is(afterName, TEXT_OPERATORS) || opensTextFunction(tokens, afterName);
        }
        int open = tokens.parent(parameter);
        int operator = tokens.is(open - 1, "IN") && !tokens.is(open + 1, "SELECT", "WITH") ? open - 1 : parameter - 1;
        if (!tokens.is(operator, "IN") && !tokens.is(operator, ParameterTargets.COMPARISONS)) {
            return false;
        }
        int end = tokens.is(operator - 1, "NOT") ? operator - 2 : operator - 1;
        return tokens.is(end, ")")
                ? opensTextFunction(tokens, tokens.partner(end))
                : tokens.is(end - 1, TEXT_OPERATORS);
    }

    private static boolean opensTextFunction(Tokens tokens, int token) {
        String function = tokens.word(token - 1);
        return tokens.is(token, "(") && (TEXT_FUNCTIONS.contains(function) || function.startsWith("JSON"));
    }
}
