package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A SELECT that also returns the rowids of its rows. It is the statement's first SELECT with a locking clause, or the
 * whole statement if there is no such clause.
 *
 * @param query ends its rows with a rowid for each source
 * @param isKeyed whether it reads only one row of one table, by a whole unique key
 * @param outer the rest of the statement, if the SELECT is only a part of it
 */
public record QueryPlan(
        SqlFragment query, List<Source> sources, boolean isKeyed, ParameterNames parameters, Optional<Outer> outer) {

    /** A table whose rows are locked, and the expression for their rowids. */
    public record Source(TableShape table, String rowid, LockMode mode, boolean skipsLocked) {}

    /** The statement up to the end of the SELECT's condition, and from there on, without the SELECT's locking clauses. */
    public record Outer(SqlFragment before, SqlFragment after) {}

    /** Returns the rowids of one source in the query's result. An outer join may have none for a row. */
    public List<Long> rowids(StatementResult.Rows result, int source) {
        List<Long> rowids = new ArrayList<>();
        for (List<@Nullable Object> row : result.rows()) {
            if (row.get(row.size() - sources.size() + source) instanceof Long rowid) {
                rowids.add(rowid);
            }
        }
        return rowids;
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
            int column = row.size() - sources.size();
            for (Source source : sources) {
                if (row.get(column++) instanceof Long rowid && isWanted.test(source)) {
                    locks.add(LockKey.ofRow(source.table.name(), rowid), source.mode);
                }
            }
        }
        return locks;
    }

    /** Returns the query's result as the client expects it. */
    public StatementResult.Rows withoutRowids(StatementResult.Rows result) {
        int width = result.columns().size() - sources.size();
        List<List<@Nullable Object>> rows = new ArrayList<>(result.rows().size());
        result.rows().forEach(row -> rows.add(row.subList(0, width)));
        return new StatementResult.Rows(result.columns().subList(0, width), rows);
    }

    /** Returns the whole statement, in which the SELECT finds only the rows of the query's result. */
    public Statement restrictedTo(StatementResult.Rows result, List<@Nullable Object> given) {
        List<@Nullable Object> values = new ArrayList<>(given);
        SqlFragment text = outer.orElseThrow().before;
        for (int i = 0; i < sources.size(); i++) {
            String rowid = sources.get(i).rowid;
            text = text.then("AND (" + rowid + " IN")
                    .then(SqlFragment.set(rowids(result, i), values))
                    .then("OR " + rowid + " IS NULL)");
        }
        return text.then(outer.orElseThrow().after).bind(values);
    }
}
