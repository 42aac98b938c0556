package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.Statement;
import java.time.Duration;

/**
 * What it costs to keep and replay one transaction, in steps of SQLite's virtual machine. Memory and results are converted
 * to steps, so every limit on replays is a multiple of {@link #STEPS}. Used by one thread at a time.
 */
public final class ReplayBudget {

    /** Beyond this cost, about a tenth of a second, replaying a transaction delays others more than the write lock would. */
    public static final long STEPS = 5_000_000;

    /** What a step takes on an idle machine, roughly. */
    private static final int NANOS_PER_STEP = 20;

    /** Results of 1 MB use up the budget. */
    private static final int STEPS_PER_RESULT_BYTE = 5;

    /** Statements of 250 KB use up the budget, which bounds the memory of hundreds of transactions. */
    private static final int STEPS_PER_KEPT_BYTE = 20;

    /** Estimates of the memory that a statement and a parameter value take, apart from their texts and blobs. */
    private static final int STATEMENT_BYTES = 200;

    private static final int VALUE_BYTES = 24;

    /**
     * How much a transaction on its own connection may record before it can no longer be replayed at all. It is replayed
     * only once, and the alternative is a conflict, so this is generous with work and strict with memory.
     */
    public enum Retention {
        READER(6 * STEPS, 256 << 10),
        /** There is only one holder of the write lock, and it may still be asked to release it. */
        LOCK_HOLDER(96 * STEPS, 4 << 20);

        private final long steps;
        private final long bytes;

        Retention(long steps, long bytes) {
            this.steps = steps;
            this.bytes = bytes;
        }
    }

    private long keptBytes;
    private long recorded;
    private long replayed;

    /** The steps of the first runs alone. */
    private long work;

    /** What the first runs took beyond their steps, as in a full-text search. It decides nothing but a replay's limit. */
    private long slowness;

    /** Charges the first run of a statement. */
    void chargeRun(Execution run) {
        work += run.steps();
        slowness += Math.max(0, run.limit() - run.steps());
        recorded += run.steps() + STEPS_PER_RESULT_BYTE * ExpectedResult.bytes(run.result());
        chargeMemory(STATEMENT_BYTES + valueBytes(run.recorded().statement()));
    }

    /** Charges rows that a replay has to put back. */
    void chargeRows(long steps) {
        work += steps;
        recorded += steps;
    }

    public void chargeMemory(long bytes) {
        keptBytes += bytes;
        recorded += STEPS_PER_KEPT_BYTE * bytes;
    }

    public void chargeReplay(long steps) {
        replayed += steps;
    }

    void spendAll() {
        replayed = STEPS + 1;
    }

    public boolean isSpent() {
        return recorded + replayed > STEPS;
    }

    /** Whether there is room to keep another statement, both as it is and encoded for the log. */
    public boolean affords(Statement statement) {
        long bytes = 2 * (statement.sql().length() + valueBytes(statement));
        return recorded + replayed + STEPS_PER_KEPT_BYTE * bytes <= STEPS;
    }

    public boolean exceeds(Retention retention) {
        return recorded > retention.steps || keptBytes > retention.bytes;
    }

    /** Whether replays on the shared writer may take this much more. Once they may not, the budget is spent. */
    public boolean admitsReplay(long steps) {
        if (replayed + steps > STEPS) {
            replayed = Math.max(replayed, STEPS + 1);
        }
        return replayed <= STEPS;
    }

    /** Whether {@link #admitsReplay} has said no. */
    public boolean hasRefusedReplay() {
        return replayed > STEPS;
    }

    /**
     * How much one replay may take. The data may have grown since the first run, but others are waiting.
     *
     * @param isGenerous whether to stop only a replay that may never end, because its client doesn't expect conflicts
     */
    public long limitOfReplay(boolean isGenerous) {
        return 2 * (recorded + slowness + (isGenerous ? Retention.LOCK_HOLDER.steps : STEPS));
    }

    /** Estimates how long a replay of all statements takes. */
    public Duration replayTime() {
        return Duration.ofNanos(work * NANOS_PER_STEP);
    }

    private static long valueBytes(Statement statement) {
        long bytes = 0;
        for (Object value : statement.positional()) {
            bytes += VALUE_BYTES + ExpectedResult.length(value);
        }
        for (Object value : statement.named().values()) {
            bytes += VALUE_BYTES + ExpectedResult.length(value);
        }
        return bytes;
    }
}
