package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Where an INSERT gets its rowids from, and how to give it those that it leaves to SQLite. Immutable.
 *
 * @param own for each row of VALUES; a query counts as one row
 * @param text takes the statement's values, followed by a rowid for each row. Empty if it can't be given any
 * @param isOneRow whether it inserts exactly one row or fails
 */
public record Numbering(TableShape table, List<OwnRowid> own, Optional<RowTexts> text, boolean isOneRow) {
    /** What a row has in the place of its rowid. */
    public sealed interface OwnRowid {}

    /** Nothing, or NULL. */
    public record Absent() implements OwnRowid {}

    public record Literal(long rowid) implements OwnRowid {}

    public record Parameter(int index) implements OwnRowid {}

    /** An expression, of which only SQLite can tell whether it is NULL. The given rowid counts if it is. */
    public record Computed() implements OwnRowid {}

    public record RowTexts(SqlFragment before, List<SqlFragment> rows, SqlFragment after, SqlFragment whole) {
        RowTexts(SqlFragment before, List<SqlFragment> rows, SqlFragment after) {
            this(before, rows, after, before.then(SqlFragment.join(", ", rows)).then(after));
        }
    }

    /**
     * The INSERT with a rowid for each row.
     *
     * @param generated those that were not its own
     */
    public record Numbered(Statement statement, List<Long> rowids, List<Long> generated) {}

    /** Whether SQLite is known to choose a rowid for one of its rows. */
    public boolean generates(List<@Nullable Object> values) {
        for (OwnRowid rowid : own) {
            if (rowid instanceof Absent
                    || (rowid instanceof Parameter parameter && values.get(parameter.index) == null)) {
                return true;
            }
        }
        return false;
    }

    public boolean hasComputed() {
        return own.stream().anyMatch(Computed.class::isInstance);
    }

    /** Chooses rowids as SQLite would if the table ended with that one. Empty if that is not possible. */
    public Optional<Numbered> after(long lastRowid, List<@Nullable Object> given) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        long last = lastRowid;
        List<Long> rowids = new ArrayList<>(own.size());
        List<Long> generated = new ArrayList<>(own.size());
        for (OwnRowid rowid : own) {
            Object value = valueOf(rowid, given);
            if (value instanceof Long number) {
                last = Math.max(last, number);
                rowids.add(number);
            } else if (value == null && last < Long.MAX_VALUE - 1) {
                generated.add(++last);
                rowids.add(last);
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(new Numbered(bind(text.get().whole, given, rowids), rowids, generated));
    }

    private static @Nullable Object valueOf(OwnRowid rowid, List<@Nullable Object> values) {
        if (rowid instanceof Literal literal) {
            return literal.rowid;
        }
        return rowid instanceof Parameter parameter ? values.get(parameter.index) : null;
    }

    /** Returns the INSERT of only those rows whose rowids pass a test. */
    public Statement only(Predicate<Long> isKept, List<Long> rowids, List<@Nullable Object> given) {
        RowTexts all = text.orElseThrow();
        List<SqlFragment> kept = IntStream.range(0, rowids.size())
                .filter(row -> isKept.test(rowids.get(row)))
                .mapToObj(all.rows::get)
                .toList();
        return bind(new RowTexts(all.before, kept, all.after).whole, given, rowids);
    }

    private static Statement bind(SqlFragment text, List<@Nullable Object> given, List<Long> rowids) {
        List<@Nullable Object> values = new ArrayList<>(given);
        values.addAll(rowids);
        return text.bind(values);
    }
}
