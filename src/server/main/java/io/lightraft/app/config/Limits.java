package io.lightraft.app.config;

import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.transaction.TransactionLimits;
import java.util.Arrays;

/**
 * The {@code [limits]} block: how long and how heavy statements and requests may be.
 *
 * @param lineBytes the longest statement of an nc session, including the comments in it
 * @param statementBytes the longest SQL statement, from any kind of client
 * @param requestBytes the longest body of an HTTP request
 * @param sessions the most nc sessions at once, per node
 * @param valueBytes the longest text or blob, and the longest row
 * @param returnedBytes the largest total size of the rows that one write returns
 * @param steps the most steps of SQLite's virtual machine that one write may take as a log entry; a heavier write is
 *     run as a transaction first
 * @param keyLifetimeMs how long an idempotency key is remembered
 * @param timeoutMs how long a statement of an nc session may wait for other writers or nodes
 * @param slowStatementMs statements that take longer are logged; 0 turns this off
 * @param transactionIdleMs for this and the remaining components, see {@link TransactionLimits}
 */
public record Limits(
        @Range(min = 1024, max = MAX_BYTES) int lineBytes,
        @Range(min = 1024, max = MAX_BYTES) int statementBytes,
        @Range(min = 1024, max = MAX_BYTES) int requestBytes,
        @Range int sessions,
        @Range(min = 1024, max = MAX_BYTES) int valueBytes,
        @Range(min = 1024, max = MAX_BYTES) int returnedBytes,
        @Range(min = 100_000) int steps,
        @Range(min = 1_000) int keyLifetimeMs,
        @Range int timeoutMs,
        @Range(min = 0) int slowStatementMs,
        @Range int transactionIdleMs,
        @Range int transactionIdleContendedMs,
        @Range int transactionMs,
        @Range int workMs,
        @Range(min = 1024, max = MAX_BYTES) int transactionBytes) {

    static final int MAX_BYTES = 1 << 30;

    public static final Limits DEFAULT = new Limits(
            64 << 20,
            ClusterLimits.DEFAULT.maxStatementBytes(),
            64 << 20,
            1000,
            ClusterLimits.DEFAULT.maxValueBytes(),
            ClusterLimits.DEFAULT.maxReturnedBytes(),
            (int) ClusterLimits.DEFAULT.steps(),
            (int) ClusterLimits.DEFAULT.keyLifetimeMillis(),
            10_000,
            1_000,
            (int) TransactionLimits.DEFAULT.idleMillis(),
            (int) TransactionLimits.DEFAULT.contendedIdleMillis(),
            (int) TransactionLimits.DEFAULT.totalMillis(),
            (int) TransactionLimits.DEFAULT.workMillis(),
            (int) TransactionLimits.DEFAULT.recordedBytes());

    /** Returns the limits that affect results. A new database stores them, so that all nodes use the same. */
    ClusterLimits ofCluster(boolean foreignKeys) {
        return new ClusterLimits(steps, returnedBytes, statementBytes, valueBytes, keyLifetimeMs, foreignKeys);
    }

    /** Returns the values that a key of this block may have. */
    public static Range rangeOf(String key) {
        return Arrays.stream(Limits.class.getRecordComponents())
                .filter(component -> component.getName().equals(key))
                .map(component -> component.getAnnotation(Range.class))
                .findAny()
                .orElseThrow();
    }

    public TransactionLimits transactions() {
        return new TransactionLimits(
                transactionIdleMs, transactionIdleContendedMs, transactionMs, workMs, transactionBytes);
    }
}
