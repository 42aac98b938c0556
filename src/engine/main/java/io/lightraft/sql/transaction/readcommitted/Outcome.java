package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.replay.Finding;

/** What has become of an attempt to run a statement. Unless it is {@link Done}, the statement has changed nothing. */
public sealed interface Outcome {

    record Done(StatementResult result) implements Outcome {}

    /** One of its locks is taken. */
    record Blocked(LockTable.Answer<RowLocks.Locker> answer) implements Outcome {}

    /** SKIP LOCKED has chosen a row that another transaction then locked first. The next attempt will skip it. */
    record LostRace(LockTable.Wait<RowLocks.Locker> avoided) implements Outcome {}

    /** It can't run on the shared writer. */
    record Unfit(Finding finding) implements Outcome {}
}
