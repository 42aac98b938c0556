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
    private final RowLocks.Locker locker;
    private final Attempt.Request request;
    private final int locksBefore;
    private final List<LockSet> kept = new ArrayList<>(1);
    private int acquired;
    private boolean hasRequestedRows;

    StatementLocks(TransactionRecord record, Attempt.Request request) {
        this.request = request;
        locker = record.locker();
        locksBefore = locker.count();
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
     * Like {@link #acquire}, but holds none of them while it waits for one. They may include a generated rowid, which the
     * next INSERT would choose too.
     */
    Optional<Outcome> acquireAllOrNone(List<LockSet> wanted) {
        LockTable.Wait<RowLocks.Locker> taken = tryAcquireAll(wanted).orElse(null);
        if (taken == null) {
            return Optional.empty();
        }
        // That request may be granted at once, by passing a soft lock. Only a request that may wait passes it again.
        Optional<Outcome> blocked = acquire(LockSet.firstThatNeeds(wanted, taken.key(), taken.mode()));
        for (LockSet locks : wanted) {
            blocked = blocked.or(() -> acquire(locks));
        }
        return blocked;
    }

    /** Like {@link #tryAcquire}, but it takes all of them or none. */
    Optional<LockTable.Wait<RowLocks.Locker>> tryAcquireAll(List<LockSet> wanted) {
        int mark = locker.count();
        for (LockSet locks : wanted) {
            Optional<LockTable.Wait<RowLocks.Locker>> taken = tryAcquire(locks);
            if (taken.isPresent()) {
                locker.releaseAfter(mark);
                return taken;
            }
        }
        return Optional.empty();
    }

    private LockTable.Answer<RowLocks.Locker> ask(LockSet wanted, LockTable.IfTaken ifTaken) {
        if (wanted.isEmpty()) {
            return new LockTable.Granted<>();
        }
        acquired += wanted.size();
        return locker.acquire(wanted, ifTaken, request.text().withLocks());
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
