package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.report.FallbackCause;

/** What has become of an attempt to run a statement. Unless it has a result, the statement has changed nothing. */
public sealed interface Outcome {

    record Done(StatementResult result) implements Outcome {}

    /**
     * It is done, once the values that it has drawn from sequences are committed.
     *
     * @param release frees those sequences
     */
    record Drawn(StatementResult result, RowChanges draw, Runnable release) implements Outcome {}

    /**
     * One of its locks is taken.
     *
     * @param beforeRetry further locks to wait for before the next attempt
     */
    record Blocked(LockTable.Answer<RowLocks.Locker> answer, LockSet beforeRetry) implements Outcome {}

    /** SKIP LOCKED has chosen a row that another transaction then locked first. The next attempt will skip it. */
    record LostRace(LockTable.Wait<RowLocks.Locker> avoided) implements Outcome {}

    /** It can't run where it was attempted. */
    record Unfit(Finding finding) implements Outcome {}

    /** It has to be logged as a statement, which needs the write lock. */
    record FallsBack(FallbackCause cause) implements Outcome {}

    /** It has not run, and would be faster with a lock on its whole table. That is worth only a short wait. */
    record PrefersTable(LockSet table) implements Outcome {}
}
