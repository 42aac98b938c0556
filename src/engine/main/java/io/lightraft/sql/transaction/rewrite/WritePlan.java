package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How an INSERT, UPDATE or DELETE runs so that a replay on a later state does the same.
 *
 * @param table the table or view that it names, in lower case
 * @param withCounts the statement with two more values in place of {@code last_insert_rowid()} and {@code changes()};
 *     empty if it calls neither
 */
public record WritePlan(
        String table,
        boolean inserts,
        Method method,
        WriteEffects effects,
        ParameterNames parameters,
        Optional<SqlFragment> withCounts) {

    public sealed interface Method {}

    /** It may do something else on a later state, so it needs the database lock until its transaction ends. */
    public record Unrepeatable() implements Method {}

    /**
     * An UPDATE or DELETE with a whole unique key, which is recorded as it is.
     *
     * @param row selects the row, if it has no rowid by which its hash could be kept
     */
    public record Keyed(Optional<SqlFragment> row) implements Method {}

    /** Any other UPDATE or DELETE. Its search selects the rowids, and it is recorded with those. */
    public record Searched(SqlFragment search, ColumnUse columns, SqlFragment before, SqlFragment after)
            implements Method {

        public Statement ofRows(List<Long> rowids, List<@Nullable Object> given) {
            List<@Nullable Object> values = new ArrayList<>(given);
            return before.then(SqlFragment.set(rowids, values)).then(after).bind(values);
        }
    }

    /**
     * An UPDATE with subqueries in SET. If it finds one row, it is planned again with that row's new values. With more, a
     * subquery may see the rows that were updated before, so it can't be replayed.
     *
     * @param query selects the rowid and the new values, of at most two rows
     * @param update takes the statement's values, followed by a row of the query
     */
    public record Computed(SqlFragment query, SqlFragment update) implements Method {
        public Statement ofRow(List<@Nullable Object> row, List<@Nullable Object> given) {
            List<@Nullable Object> values = new ArrayList<>(given);
            values.addAll(row);
            return update.bind(values);
        }
    }

    /** An INSERT whose rows come from a query. That runs first, and the INSERT is planned again with its rows. */
    public record Selected(SqlFragment query, SqlFragment before, SqlFragment after) implements Method {

        public Statement ofRows(List<List<@Nullable Object>> rows, List<@Nullable Object> given) {
            List<@Nullable Object> values = new ArrayList<>(given);
            List<SqlFragment> texts = new ArrayList<>();
            for (List<@Nullable Object> row : rows) {
                texts.add(SqlFragment.row(row, values));
            }
            return before.then(SqlFragment.join(", ", texts)).then(after).bind(values);
        }
    }

    /** An INSERT of VALUES for which SQLite chooses no rowid. It is recorded as it is. */
    public record Values(int rows) implements Method {}

    /**
     * An INSERT of VALUES that may leave rowids to SQLite, and is given them instead.
     *
     * @param text takes the statement's values, followed by a rowid for each row
     * @param skippable the parts of the text, if the rows that it skips have no effect
     * @param ownRowids for each row, gets its own rowid from the statement's values; null if it has none
     */
    public record Numbered(TableShape table, SqlFragment text, List<OwnRowid> ownRowids, Optional<RowTexts> skippable)
            implements Method {}

    public record RowTexts(SqlFragment before, List<SqlFragment> rows, SqlFragment after) {
        /** Returns the INSERT of the rows at some positions. */
        public SqlFragment only(IntPredicate isKept) {
            List<SqlFragment> kept = IntStream.range(0, rows.size())
                    .filter(isKept)
                    .mapToObj(rows::get)
                    .toList();
            return before.then(SqlFragment.join(", ", kept)).then(after);
        }
    }

    public interface OwnRowid {
        @Nullable
        Object in(List<@Nullable Object> values);
    }
}
