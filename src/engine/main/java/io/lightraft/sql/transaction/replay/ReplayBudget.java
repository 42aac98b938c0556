package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;

/**
 * What it costs to keep and replay one transaction, in steps of SQLite's virtual machine. Memory and results are converted
 * to steps, so every limit on replays is a multiple of {@link #STEPS}. Used by one thread at a time.
 */
public final class ReplayBudget {

    /** Beyond this cost, about a tenth of a second, replaying a transaction delays others more than the write lock would. */
    public static final long STEPS = 5_000_000;

    /** Binding a statement's values and fetching its result. */
    static final int STEPS_PER_STATEMENT = 1_000;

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

    /** Charges the first run of a statement. */
    public void chargeRun(long steps, Statement statement, StatementResult result) {
        recorded += steps + STEPS_PER_RESULT_BYTE * ExpectedResult.bytes(result);
        chargeMemory(STATEMENT_BYTES + valueBytes(statement));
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

    /** How much one replay may take. The data may have grown since the first run, but others are waiting. */
    public long stepsForReplay() {
        return 2 * (STEPS + recorded);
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
