package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A piece of SQL whose parameters are all written as {@code ?}.
 *
 * @param sources for each parameter, the index of its value
 */
public record SqlFragment(String sql, List<Integer> sources) {

    /** Lists up to this length are padded to a power of two, so that few texts have to be prepared. */
    private static final int MAX_PADDED = 256;

    static SqlFragment of(String sql) {
        return new SqlFragment(sql, List.of());
    }

    static SqlFragment parameter(int source) {
        return new SqlFragment("?", List.of(source));
    }

    static SqlFragment join(String separator, List<SqlFragment> parts) {
        StringJoiner sql = new StringJoiner(separator);
        List<Integer> sources = new ArrayList<>();
        for (SqlFragment part : parts) {
            if (!part.sql.isEmpty()) {
                sql.add(part.sql);
                sources.addAll(part.sources);
            }
        }
        return new SqlFragment(sql.toString(), sources);
    }

    /** Returns {@code (?, …)} for a row, which is appended to the values. */
    static SqlFragment row(List<? extends @Nullable Object> row, List<@Nullable Object> values) {
        List<Integer> sources = IntStream.range(values.size(), values.size() + row.size())
                .boxed()
                .toList();
        values.addAll(row);
        return new SqlFragment("(" + String.join(", ", Collections.nCopies(row.size(), "?")) + ")", sources);
    }

    /** Repeats the first item of a list for IN, up to the next length that is prepared. */
    static <T> List<T> padded(List<T> items) {
        List<T> padded = new ArrayList<>(items);
        while (padded.size() < MAX_PADDED && Integer.bitCount(padded.size()) > 1) {
            padded.add(items.get(0));
        }
        return padded;
    }

    /** Whether values that a query has returned can be bound again. A text that is not valid UTF-8 has changed in Java. */
    public static boolean areExact(List<@Nullable Object> values) {
        return values.stream().noneMatch(value -> value instanceof String text && text.indexOf('\uFFFD') >= 0);
    }

    SqlFragment then(SqlFragment next) {
        return join(" ", List.of(this, next));
    }

    SqlFragment then(String next) {
        return then(of(next));
    }

    public Statement bind(List<@Nullable Object> values) {
        List<@Nullable Object> own = new ArrayList<>(sources.size());
        for (int source : sources) {
            own.add(values.get(source));
        }
        return new Statement(sql, own, Map.of());
    }
}
