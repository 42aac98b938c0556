package io.lightraft.node.api.state;

import io.lightraft.node.api.LeaseMode;
import java.util.function.Supplier;

/**
 * The settings of read leases. All nodes of a cluster must use the same times, so they can't be configured.
 *
 * @param mode the cluster's setting after the last entry that was applied here. Thread-safe
 * @param leaseMillis how long a lease lasts
 * @param waitMillis how long others wait until a lease has certainly run out
 */
public record LeaseSettings(Supplier<LeaseMode> mode, int leaseMillis, int waitMillis) {

    /** For a state machine that can't have leases, so that there is never one to wait for. */
    public static final LeaseSettings NEVER = new LeaseSettings(() -> LeaseMode.NONE, 0, 0);

    /** A lease on a clock that is 10 % slow takes 445 ms, and a wait on one that is 10 % fast takes 454 ms. */
    private static final int LEASE_MILLIS = 400;

    private static final int WAIT_MILLIS = 500;
    private static final int RENEWALS_PER_LEASE = 4;

    /** Returns the settings with the times of production. */
    public static LeaseSettings of(Supplier<LeaseMode> mode) {
        return new LeaseSettings(mode, LEASE_MILLIS, WAIT_MILLIS);
    }

    /** The time between a leader's stamps, and between a follower's renewals. */
    public int renewalMillis() {
        return leaseMillis / RENEWALS_PER_LEASE;
    }
}
