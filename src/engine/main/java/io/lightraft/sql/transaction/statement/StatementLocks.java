package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The locks that one attempt has taken, and those of them that its statement keeps. */
final class StatementLocks {
    private final TransactionRecord record;
    private final RowLocks.Locker locker;
    private final Attempt.Request request;
    private final int locksBefore;
    private final int hashesBefore;
    private final List<LockSet> kept = new ArrayList<>(1);
    private int acquired;
    private boolean hasRequestedRows;

    StatementLocks(TransactionRecord record, Attempt.Request request) {
        this.record = record;
        this.request = request;
        locker = record.locker();
        locksBefore = locker.count();
        hashesBefore = record.hashes().size();
    }

    /** Takes locks for as long as the attempt lasts. Returns its outcome if one is taken. */
    Optional<Outcome> acquire(LockSet wanted) {
        LockTable.Answer<RowLocks.Locker> answer = ask(wanted, request.ifTaken());
        return answer instanceof LockTable.Granted
                ? Optional.empty()
                : Optional.of(new Outcome.Blocked(answer, new LockSet()));
    }

    /** Like {@link #acquire}, but the statement is too slow to run again after each wait. */
    Optional<Outcome> acquireBeforeRetry(LockSet wanted) {
        LockTable.Answer<RowLocks.Locker> answer = ask(wanted, request.ifTaken());
        return answer instanceof LockTable.Granted
                ? Optional.empty()
                : Optional.of(new Outcome.Blocked(answer, wanted));
    }

    /** Like {@link #acquire}, but never queues. Returns the wait that it has avoided. */
    Optional<LockTable.Wait<RowLocks.Locker>> tryAcquire(LockSet wanted) {
        return ask(wanted, LockTable.IfTaken.REFUSE) instanceof LockTable.Refused<RowLocks.Locker> refused
                ? Optional.of(refused.avoided())
                : Optional.empty();
    }

    /**
     * Takes and keeps guards. Even NOWAIT waits for them, as they are no lock that the statement has asked for.
     *
     * @param cause follows "because"
     */
    Optional<Outcome> guard(LockSet guards, String cause) {
        locker.setGuardCause(cause);
        LockTable.Answer<RowLocks.Locker> answer = ask(guards, LockTable.IfTaken.WAIT);
        if (!(answer instanceof LockTable.Granted)) {
            return Optional.of(new Outcome.Blocked(answer, new LockSet()));
        }
        hold(guards);
        return Optional.empty();
    }

    private LockTable.Answer<RowLocks.Locker> ask(LockSet wanted, LockTable.IfTaken ifTaken) {
        acquired += wanted.size();
        return locker.acquire(wanted, record.ifTaken(ifTaken), request.text().withLocks());
    }

    /** Keeps acquired locks beyond the attempt, unless they are dropped. */
    void hold(LockSet locks) {
        kept.add(locks);
    }

    /** Like {@link #hold}, for the rows that a locking clause has found. */
    void holdRequested(LockSet rows) {
        hold(rows);
        hasRequestedRows |= !rows.isEmpty();
    }

    boolean hasRequestedRows() {
        return hasRequestedRows;
    }

    void drop() {
        kept.clear();
        forgetRows();
    }

    /** Removes the hashes that the attempt has added. */
    void forgetRows() {
        if (record.hashes().size() > hashesBefore) {
            record.hashes().truncate(hashesBefore);
        }
    }

    /** Releases what the statement has taken in any of its attempts, and doesn't keep. */
    void settle() {
        int surplus = acquired;
        for (LockSet locks : kept) {
            surplus -= locks.size();
        }
        if (locksBefore > request.lockMark() || surplus > 0) {
            locker.releaseAfter(request.lockMark(), kept.toArray(LockSet[]::new));
        }
    }
}
