package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A SELECT that also returns the keys of its rows. It is the statement's first SELECT with a locking clause, or the
 * whole statement if there is no such clause.
 *
 * @param query ends its rows with a key for each source
 * @param isKeyed whether it reads only one row of one table, by a whole unique key
 * @param outer the rest of the statement, if the SELECT is only a part of it
 */
public record QueryPlan(
        SqlFragment query, List<Source> sources, boolean isKeyed, ParameterNames parameters, Optional<Outer> outer) {

    private static final int ROWS_PER_CHECK = 512;

    /** A table whose rows are locked. */
    public record Source(TableShape table, String alias, LockMode mode, boolean skipsLocked) {}

    /** The statement up to the end of the SELECT's condition, and from there on, without the SELECT's locking clauses. */
    public record Outer(SqlFragment before, SqlFragment after) {}

    /** Returns the rows of one source in the query's result. */
    public List<RowId> rows(StatementResult.Rows result, int source) {
        return result.rows().stream()
                .flatMap(row -> rowOf(row, source).stream())
                .toList();
    }

    /** An outer join may have none. */
    private Optional<RowId> rowOf(List<@Nullable Object> row, int source) {
        TableShape table = sources.get(source).table;
        int start = row.size() - keyWidthFrom(source);
        return row.get(start) == null
                ? Optional.empty()
                : Optional.of(table.row(new ArrayList<>(row.subList(start, start + table.keyWidth()))));
    }

    private int keyWidthFrom(int source) {
        int width = 0;
        for (Source later : sources.subList(source, sources.size())) {
            width += later.table.keyWidth();
        }
        return width;
    }

    /** Whether the keys in the query's result can be bound to another statement. */
    public boolean hasExactKeys(StatementResult.Rows result) {
        int width = keyWidthFrom(0);
        return result.rows().stream()
                .allMatch(row -> SqlFragment.areExact(row.subList(row.size() - width, row.size())));
    }

    /** Returns the locks on the rows of the query's result, in their order. */
    public LockSet locks(StatementResult.Rows result) {
        return locks(result, source -> true);
    }

    public boolean skipsLocked() {
        return sources.stream().anyMatch(Source::skipsLocked);
    }

    /** Returns only the locks of the sources with SKIP LOCKED. */
    public LockSet locksOfSkippable(StatementResult.Rows result) {
        return locks(result, Source::skipsLocked);
    }

    private LockSet locks(StatementResult.Rows result, Predicate<Source> isWanted) {
        LockSet locks = new LockSet();
        for (List<@Nullable Object> row : result.rows()) {
            for (int i = 0; i < sources.size(); i++) {
                Source source = sources.get(i);
                if (isWanted.test(source)) {
                    rowOf(row, i).ifPresent(id -> locks.add(source.table.lockOf(id), source.mode));
                }
            }
        }
        return locks;
    }

    /** Returns the query's result as the client expects it. */
    public StatementResult.Rows withoutKeys(StatementResult.Rows result) {
        int width = result.columns().size() - keyWidthFrom(0);
        List<List<@Nullable Object>> rows = new ArrayList<>(result.rows().size());
        result.rows().forEach(row -> rows.add(row.subList(0, width)));
        return new StatementResult.Rows(result.columns().subList(0, width), rows);
    }

    /** Returns queries whose answers change if one of a source's rows in the result does. */
    public List<Statement> checksOf(StatementResult.Rows result, int source, boolean withValues) {
        TableShape table = sources.get(source).table;
        StringBuilder columns = new StringBuilder(table.keyList(""));
        for (String column : withValues ? table.storedColumns() : List.<String>of()) {
            columns.append(", sha256(").append(Token.quoted(column)).append(')');
        }
        List<RowId> rows = rows(result, source);
        List<Statement> checks = new ArrayList<>();
        for (int start = 0; start < rows.size(); start += ROWS_PER_CHECK) {
            List<@Nullable Object> keys = new ArrayList<>();
            checks.add(SqlFragment.of("SELECT " + columns + " FROM main." + Token.quoted(table.name()) + " WHERE")
                    .then(table.isAmong("", rows.subList(start, Math.min(rows.size(), start + ROWS_PER_CHECK)), keys))
                    .then("ORDER BY 1")
                    .bind(keys));
        }
        return checks;
    }

    /** Returns the whole statement, in which the SELECT finds only the rows of the query's result. */
    public Statement restrictedTo(StatementResult.Rows result, List<@Nullable Object> given) {
        List<@Nullable Object> values = new ArrayList<>(given);
        SqlFragment text = outer.orElseThrow().before;
        for (int i = 0; i < sources.size(); i++) {
            Source source = sources.get(i);
            text = text.then("AND (")
                    .then(source.table.isAmong(source.alias, rows(result, i), values))
                    .then("OR " + source.table.isMissing(source.alias) + ")");
        }
        return text.then(outer.orElseThrow().after).bind(values);
    }
}
