package io.lightraft.sql.transaction;

import java.time.Duration;

/**
 * How long interactive transactions may last, and how much they may do.
 *
 * @param idleMillis the longest pause between two statements
 * @param contendedIdleMillis the longest pause once the transaction writes and others are waiting to write
 * @param totalMillis the longest time from the first statement to the last
 * @param workMillis how long a statement may run
 * @param recordedBytes the maximum size of all writing statements with their values, as encoded for the log
 */
public record TransactionLimits(
        long idleMillis, long contendedIdleMillis, long totalMillis, long workMillis, long recordedBytes) {

    /** How long a client with a lease on its row locks may be silent. The driver renews it several times within this. */
    public static final Duration LEASE = Duration.ofSeconds(12);

    public static final TransactionLimits DEFAULT =
            new TransactionLimits(60_000, 5_000, 3_600_000, 300_000, 256L << 20);
}
