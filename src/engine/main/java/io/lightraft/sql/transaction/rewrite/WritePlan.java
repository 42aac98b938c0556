package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How an INSERT, UPDATE or DELETE runs so that a replay on a later state does the same.
 *
 * @param table the table or view that it names, in lower case
 * @param isTemporary whether that is a TEMP table. It then changes no other kind, and locks no rows
 * @param numbering present for an INSERT into a table with rowids, unless it is TEMP
 * @param ownRows how to learn which rows of that table it changes
 * @param withCounts the statement with two more values in place of {@code last_insert_rowid()} and {@code changes()};
 *     empty if it calls neither
 */
public record WritePlan(
        String table,
        boolean isTemporary,
        boolean inserts,
        Method method,
        Optional<Numbering> numbering,
        OwnRows ownRows,
        WriteEffects effects,
        ParameterNames parameters,
        Optional<SqlFragment> withCounts) {
    /** The most rows that are listed in a rewritten statement. */
    public static final int MAX_LISTED_ROWS = 10_000;

    /** Whether it finds its rows in a view, where they have neither a key nor a count. */
    public boolean searchesView() {
        return !inserts && !effects.written().contains(table);
    }

    public sealed interface Method permits Unrepeatable, Keyed, Searched, Computed, Returned, Selected, Values {}

    /** An UPDATE or DELETE with a whole unique key, which is recorded as it is. */
    public record Keyed() implements Method {}

    /**
     * Any other UPDATE or DELETE. Its search selects the keys of the rows, and it is recorded with those.
     *
     * @param search stops after more than {@link #MAX_LISTED_ROWS}
     * @param largeSearch selects the number of the rows, and their rowids as a JSON array
     */
    public record Searched(
            TableShape table,
            SqlFragment search,
            Optional<SqlFragment> largeSearch,
            ColumnUse columns,
            SqlFragment before,
            SqlFragment after)
            implements Method {
        public Statement ofRows(List<RowId> rows, List<@Nullable Object> given) {
            List<@Nullable Object> values = new ArrayList<>(given);
            return before.then(table.isAmong("", rows, values)).then(after).bind(values);
        }

        public Statement ofRowids(String jsonArray, List<@Nullable Object> given) {
            List<@Nullable Object> values = new ArrayList<>(given);
            values.add(jsonArray);
            return before.then(table.rowid() + " IN (SELECT value FROM json_each(")
                    .then(SqlFragment.parameter(given.size()))
                    .then("))")
                    .then(after)
                    .bind(values);
        }
    }

    /**
     * An UPDATE with subqueries in SET. If it finds one row, it is planned again with that row's new values. With more, a
     * subquery may see the rows that were updated before.
     *
     * @param query selects the key and the new values, of at most two rows
     * @param update takes the statement's values, followed by a row of the query
     * @param ofSeveral how it runs if it finds more
     */
    public record Computed(SqlFragment query, SqlFragment update, Method ofSeveral) implements Method {
        public Statement ofRow(List<@Nullable Object> row, List<@Nullable Object> given) {
            List<@Nullable Object> values = new ArrayList<>(given);
            values.addAll(row);
            return update.bind(values);
        }
    }

    /**
     * An UPDATE whose new values come from other tables. A variant that returns them runs first and is undone, and it is
     * recorded with those.
     *
     * @param count selects about how many rows it changes, and stops after more than {@link #MAX_LISTED_ROWS}
     * @param probe returns the rowid and the new values of each row
     * @param otherwise why it takes guards if it can't be recorded like that
     */
    public record Returned(
            SqlFragment count, SqlFragment probe, SqlFragment before, SqlFragment after, Unrepeatable otherwise)
            implements Method {
        public Statement ofRows(List<List<@Nullable Object>> rows, List<@Nullable Object> given) {
            return withRows(before, rows, after, given);
        }
    }

    /**
     * An INSERT whose rows come from a query. That runs first, and the INSERT is planned again with its rows.
     *
     * @param counting for rows that can't be listed, if it leaves all their rowids to SQLite: the INSERT with one
     *     more value, after which it numbers them
     */
    public record Selected(SqlFragment query, SqlFragment before, SqlFragment after, Optional<SqlFragment> counting)
            implements Method {
        public Statement ofRows(List<List<@Nullable Object>> rows, List<@Nullable Object> given) {
            return withRows(before, rows, after, given);
        }
    }

    private static Statement withRows(
            SqlFragment before, List<List<@Nullable Object>> rows, SqlFragment after, List<@Nullable Object> given) {
        List<@Nullable Object> values = new ArrayList<>(given);
        List<SqlFragment> texts = new ArrayList<>();
        for (List<@Nullable Object> row : rows) {
            texts.add(SqlFragment.row(row, values));
        }
        return before.then(SqlFragment.join(", ", texts)).then(after).bind(values);
    }

    /**
     * An INSERT of VALUES. It is given the rowids that it leaves to SQLite.
     *
     * @param maySkipSome whether the rows that it skips have no effect, so that they can be left out
     */
    public record Values(int rows, boolean maySkipSome) implements Method {}

    /** SQLite's update hook misses tables without rowids, the old rowid of a moved row, and a row that an upsert only met. */
    public sealed interface OwnRows {}

    public record Reported() implements OwnRows {}

    /** Variants of the statement return the keys of those rows. Their writes must be undone. */
    public record Probed(List<SqlFragment> probes) implements OwnRows {}

    /** One row of a virtual table, whose rowid is the last that was inserted. */
    public record LastInserted() implements OwnRows {}

    /** Only its search can tell, if it has one. */
    public record Unreported() implements OwnRows {}
}
