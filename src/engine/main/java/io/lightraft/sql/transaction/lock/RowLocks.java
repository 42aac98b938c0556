package io.lightraft.sql.transaction.lock;

import io.lightraft.common.DurationStats;
import io.lightraft.sql.memory.HeapBudget;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The leader's {@link LockTable}, with its limits and its totals since the node started. Thread-safe. */
public final class RowLocks {

    /** A million locks take up to 30 MB, and twice that while one statement takes them. */
    private static final int HEAP_BYTES_PER_LOCK = 100;

    /** A transaction may have this many in any case, so that large ones don't make small ones lock tables. */
    private static final int MIN_PER_TRANSACTION = 100;

    private final LockTable<Locker> table = new LockTable<>(locker -> locker.woken.complete(null));
    private final DurationStats waitTimes = new DurationStats();
    private final LongAdder deadlocks = new LongAdder();
    private final LongAdder escalations = new LongAdder();

    private volatile int capacity =
            (int) Math.min(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_LOCK, Integer.MAX_VALUE / 8);

    /** The rest of the budget is for the transaction's own requests. */
    private volatile long maxRecordBytes = HeapBudget.OF_PROCESS.bytes() / 10 * 9;

    /** One transaction's access to the locks. */
    public final class Locker {

        private final UUID transaction;
        private volatile String statement = "";
        private volatile CompletableFuture<@Nullable Void> woken = new CompletableFuture<>();
        private volatile boolean nested;
        private volatile boolean used;
        private volatile boolean closed;

        private Locker(UUID transaction) {
            this.transaction = transaction;
        }

        /** Returns the id by which operators know the transaction. */
        public UUID transaction() {
            return transaction;
        }

        /** Returns the last statement that asked for locks. */
        public String statement() {
            return statement;
        }

        /**
         * See {@link LockTable#acquire}. After {@link #close} it takes nothing, and the answer means nothing: the
         * transaction can no longer commit.
         */
        public LockTable.Answer<Locker> acquire(LockSet wanted, LockTable.IfTaken ifTaken, String sql) {
            used = true;
            statement = sql;
            synchronized (table) {
                if (closed) {
                    return new LockTable.Granted<>();
                }
                LockTable.Answer<Locker> answer = table.acquire(this, wanted, ifTaken);
                if (answer instanceof LockTable.Queued) {
                    woken = new CompletableFuture<>();
                }
                return answer;
            }
        }

        /** Completes when the queued request is granted, or the locker is closed. */
        public CompletableFuture<@Nullable Void> woken() {
            return woken;
        }

        /** See {@link LockTable#isTaken}. */
        public boolean isTaken(LockKey row, LockMode mode) {
            synchronized (table) {
                return table.isTaken(this, row, mode);
            }
        }

        /** Whether the transaction may take that many more locks on rows and keys. */
        public boolean hasRoomFor(int more) {
            return more <= room();
        }

        /** Returns how many more locks on rows and keys the transaction may take. */
        public int room() {
            synchronized (table) {
                return Math.max(MIN_PER_TRANSACTION - table.count(this), capacity - table.size());
            }
        }

        /** Returns how many locks one write may need. It holds a second copy of them, and its rows, until it has them all. */
        public int limitPerWrite() {
            return Math.max(MIN_PER_TRANSACTION, capacity / 2);
        }

        /** See {@link LockTable#excludes}. */
        public boolean excludes(LockSet locks) {
            synchronized (table) {
                return table.excludes(this, locks);
            }
        }

        /** Notes that another transaction of its client may be waiting for it. */
        public void markNested() {
            nested = true;
        }

        /** See {@link LockTable#giveWayToNested}. */
        public void giveWayToNested() {
            if (used) {
                synchronized (table) {
                    table.giveWayToNested(this, waiter -> waiter.nested);
                }
            }
        }

        /** See {@link LockTable#count}. */
        public int count() {
            if (!used) {
                return 0;
            }
            synchronized (table) {
                return table.count(this);
            }
        }

        /** See {@link LockTable#releaseAfter}. */
        public void releaseAfter(int mark, LockSet... keep) {
            synchronized (table) {
                table.releaseAfter(this, mark, keep);
            }
        }

        public boolean blocksOthers() {
            if (!used) {
                return false;
            }
            synchronized (table) {
                return table.blocksOthers(this);
            }
        }

        /** Releases all locks for good, and ends the wait for one. */
        public void close() {
            closed = true;
            if (used) {
                synchronized (table) {
                    table.releaseAll(this);
                }
                woken.complete(null);
            }
        }
    }

    /** Sets how many locks all transactions may hold. Beyond that they lock tables instead of rows. */
    public void setCapacity(int locks) {
        capacity = locks;
    }

    /** Returns how much heap a transaction may take. Beyond that it keeps the write lock, and nothing for replays. */
    public long maxRecordBytes() {
        return maxRecordBytes;
    }

    public void setMaxRecordBytes(long bytes) {
        maxRecordBytes = bytes;
    }

    public Locker newLocker(UUID transaction) {
        return new Locker(transaction);
    }

    /** Returns who waits for whom, oldest first. */
    public List<LockTable.Wait<Locker>> waits() {
        synchronized (table) {
            return table.waits();
        }
    }

    /** See {@link LockTable#passes}. */
    public long passes() {
        synchronized (table) {
            return table.passes();
        }
    }

    public int waiterCount() {
        synchronized (table) {
            return table.waiterCount();
        }
    }

    /** Returns how many locks are held, including one on each table in which a transaction holds rows. */
    public int size() {
        synchronized (table) {
            return table.size();
        }
    }

    public DurationStats waitTimes() {
        return waitTimes;
    }

    public void countDeadlock() {
        deadlocks.increment();
    }

    public long deadlocks() {
        return deadlocks.sum();
    }

    public void countEscalation() {
        escalations.increment();
    }

    /** Returns how many statements have locked tables because they had too many rows. */
    public long escalations() {
        return escalations.sum();
    }
}
