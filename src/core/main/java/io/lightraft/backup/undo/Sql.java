package io.lightraft.backup.undo;

import io.lightraft.backup.undo.Table.KeyPart;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds the pieces of SQL that compare rows. Rows are given by their aliases. */
final class Sql {

    private Sql() {}

    static <T> String list(Collection<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(", "));
    }

    static List<String> names(List<KeyPart> key) {
        return key.stream().map(KeyPart::expression).toList();
    }

    /** Joins conditions. Long lists are nested in halves, because SQLite limits the depth of an expression. */
    static String and(List<String> conditions) {
        if (conditions.size() <= 100) {
            return conditions.isEmpty() ? "1" : String.join(" AND ", conditions);
        }
        int half = conditions.size() / 2;
        return "(" + and(conditions.subList(0, half)) + ") AND (" + and(conditions.subList(half, conditions.size()))
                + ")";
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
