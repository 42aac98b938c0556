package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.ForUpdate;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.text.Tokens;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.rewrite.QueryPlan;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Carries out the first locking clause of a statement, and then the rest of the statement. */
record LockingQuery(Attempt attempt, Statement statement, SqlText text) {

    Outcome run() throws SQLException, TransactionLost, TransactionEndedException {
        Optional<QueryPlan> planned = attempt.planner().query(text);
        Optional<List<@Nullable Object>> values =
                planned.flatMap(plan -> plan.parameters().valuesOf(statement));
        if (values.isEmpty()) {
            return lockTables();
        }
        QueryPlan plan = planned.orElseThrow();
        Execution run = find(plan, plan.query().bind(values.get()));
        if (!(run.result() instanceof StatementResult.Rows rows)) {
            boolean isTooLarge =
                    run.result() instanceof StatementResult.Failed failed && failed.code() == SqlErrors.TOO_BIG;
            return isTooLarge ? escalate() : attempt.answer(run.result());
        } else if (!attempt.record
                        .locker()
                        .hasRoomFor(rows.rows().size() * plan.sources().size())
                || !plan.hasExactKeys(rows)) {
            return escalate();
        }
        LockSet locks = plan.locks(rows);
        Optional<Outcome> blocked =
                plan.skipsLocked() ? acquireFreeRows(locks, plan, rows) : attempt.locks.acquire(locks);
        if (blocked.isPresent()) {
            return blocked.get();
        }
        attempt.locks.holdRequested(locks);
        List<Integer> undescribed = LockedRows.record(attempt.record, run.connection(), plan, rows);
        Outcome outcome = runRest(plan, rows, values.get());
        if (outcome instanceof Outcome.Done done && !(done.result() instanceof StatementResult.Failed)) {
            for (int source : undescribed) {
                LockedRows.addChecks(attempt, plan, rows, source);
            }
        }
        return outcome;
    }

    private Outcome runRest(QueryPlan plan, StatementResult.Rows rows, List<@Nullable Object> values)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (plan.outer().isEmpty()) {
            return attempt.answer(plan.withoutKeys(rows));
        }
        Statement rest = plan.restrictedTo(rows, values);
        return attempt.run(rest, SqlTexts.one(rest.sql()));
    }

    /** Never waits for a row that SKIP LOCKED has found free, and that another transaction has locked since. */
    private Optional<Outcome> acquireFreeRows(LockSet locks, QueryPlan plan, StatementResult.Rows rows) {
        return attempt.locks
                .tryAcquire(locks)
                .flatMap(taken -> plan.locksOfSkippable(rows).includes(taken.key(), taken.mode())
                        ? Optional.of(new Outcome.LostRace(taken))
                        : attempt.locks.acquire(locks));
    }

    private Execution find(QueryPlan plan, Statement query)
            throws SQLException, TransactionLost, TransactionEndedException {
        BitSet needed = attempt.neededSteps();
        BitSet missing = attempt.workspace.missing(needed);
        if (plan.isKeyed() && !missing.isEmpty()) {
            Execution run = read(attempt.workspace.any(), plan, query);
            if (CommittedRead.isUnaffected(plan, run.result(), attempt.record.steps(), missing)) {
                return run;
            }
        }
        return read(attempt.workspace.with(needed), plan, query);
    }

    private Execution read(TransactionConnection connection, QueryPlan plan, Statement query)
            throws SQLException, TransactionLost {
        RowLocks.Locker locker = attempt.record.locker();
        connection.freeRows().use((index, key) -> {
            QueryPlan.Source source = plan.sources().get(index);
            return !locker.isTaken(source.table().lockOf(source.table().row(key)), source.mode());
        });
        return attempt.read(connection, query);
    }

    private Outcome escalate() throws SQLException, TransactionLost, TransactionEndedException {
        Outcome outcome = lockTables();
        if (outcome instanceof Outcome.Done) {
            attempt.record.services().locks().countEscalation();
        }
        return outcome;
    }

    private Outcome lockTables() throws SQLException, TransactionLost, TransactionEndedException {
        Statement plain = new Statement(text.sql(), statement.positional(), statement.named());
        StatementPlanner planner = attempt.planner();
        if (!planner.accepts(text.sql())) {
            return attempt.runWithoutClauses(plain, text); // for SQLite's error
        }
        LockMode mode = StatementPlanner.strongest(ForUpdate.in(new Tokens(text.withLocks())));
        boolean isChecked = text.kind() != SqlText.Kind.WRITE && mode != LockMode.KEY_SHARE;
        // A lock that covers more rows than the query has asked for gives way in a deadlock, if a replay would notice.
        LockSet locks = TableLocks.of(
                planner.sharedTablesNamedIn(text.sql()),
                attempt.record.analysis(text),
                isChecked && mode == LockMode.UPDATE ? LockMode.UNKNOWN_ROWS : mode);
        if (locks.isEmpty()) {
            return attempt.workspace.hasWriteLock()
                    ? attempt.runWithoutClauses(plain, text)
                    : new Outcome.Unfit(Finding.NO_TABLE_TO_LOCK);
        }
        Optional<Outcome> blocked = attempt.locks.acquire(locks);
        if (blocked.isPresent()) {
            return blocked.get();
        }
        attempt.locks.hold(locks);
        if (!isChecked) {
            return attempt.runWithoutClauses(plain, text);
        }
        Execution run = attempt.read(plain);
        if (!run.hasFailed()) {
            attempt.addCheck(run);
        }
        return attempt.answer(run.result());
    }
}
