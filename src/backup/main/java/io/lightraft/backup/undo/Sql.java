package io.lightraft.backup.undo;

import io.lightraft.backup.undo.Table.KeyPart;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds the pieces of SQL that compare rows. Rows are given by their aliases. */
final class Sql {

    private static final int MAX_FLAT_OPERANDS = 100;

    private Sql() {}

    static <T> String list(Collection<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(", "));
    }

    static List<String> names(List<KeyPart> key) {
        return key.stream().map(KeyPart::expression).toList();
    }

    /** Returns a column's name without quotes, for messages. */
    static String plain(String column) {
        return column.substring(1, column.length() - 1).replace("\"\"", "\"");
    }

    static String and(List<String> conditions) {
        return conditions.isEmpty() ? "1" : join(conditions, " AND ");
    }

    static String concatenated(List<String> texts) {
        return join(texts, " || ");
    }

    /** Long lists are nested in halves, because SQLite limits the depth of an expression. */
    private static String join(List<String> operands, String operator) {
        if (operands.size() <= MAX_FLAT_OPERANDS) {
            return String.join(operator, operands);
        }
        int half = operands.size() / 2;
        return "(" + join(operands.subList(0, half), operator) + ")" + operator + "("
                + join(operands.subList(half, operands.size()), operator) + ")";
    }

    static String sameKey(List<KeyPart> key, String one, String other) {
        return and(key.stream()
                .map(part -> one + "." + part.expression() + " = " + other + "." + part.expression() + part.collation())
                .toList());
    }

    /** Compares exactly: 1 is not 1.0, and 'a' is not 'A' whatever the column's collation. */
    static String sameValues(List<String> columns, String one, String other) {
        return and(columns.stream()
                .map(column -> "+%1$s.%3$s IS +%2$s.%3$s COLLATE BINARY AND typeof(%1$s.%3$s) = typeof(%2$s.%3$s)"
                        .formatted(one, other, column))
                .toList());
    }
}
