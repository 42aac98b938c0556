package io.lightraft.node.api.state;

import io.lightraft.node.api.Member;
import io.lightraft.raft.api.ConfState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state that committed entries are applied to. Owned by the apply worker: all methods are called on its thread, unless
 * they say otherwise.
 *
 * @param <R> the result of a command, equal on every node
 */
public interface StateMachine<R> {

    /** The index, term and members of the durable state; index 0 and no members when there is none yet. */
    AppliedPosition applied();

    /** Writes the first state of a new cluster, replacing any earlier first state. It is on disk when this returns. */
    void bootstrap(AppliedPosition beginning);

    /**
     * Applies entries in order, in one transaction or several. Each transaction also saves the new {@link #applied()}.
     *
     * @return one result per entry, in order; null for an entry without a command. If a later entry fails, the list is
     *     shorter, and the remaining entries were not applied. It has at least one result
     * @throws FailedEntryException when the first entries can't be applied here. The state is unchanged
     * @throws RuntimeException when the node failed (not a statement), and must stop. Earlier entries may have been
     *     applied; {@link #applied()} shows how many
     */
    List<R> apply(List<CommittedEntry> batch);

    /** Called once the results of the applied entries are reported, for upkeep that their clients need not wait for. */
    default void afterResults() {}

    /** Records an entry as a failed write, because no member can apply it. That is on disk when this returns. */
    default R applyAsFailed(CommittedEntry entry) {
        throw new IllegalStateException("this state machine does not support skipping a log entry");
    }

    /**
     * Aborts a running {@link #apply} because the node stops. That call rolls back and fails, and the next start
     * applies the entries again. Called on any thread, repeatedly, until that call has failed.
     */
    default void interrupt() {}

    /** Returns the entry that {@link #apply} is working on, or null if there is none. Thread-safe, and never blocks. */
    default @Nullable ApplyActivity activity() {
        return null;
    }

    /**
     * Makes the running {@link #apply} fail before it commits the entry, if it is working on that one. Called on any
     * thread, repeatedly, until that call has ended.
     */
    default void cancel(long index) {}

    /** Returns what holds up writes apart from entries, or null if nothing does. Thread-safe, and never blocks. */
    default @Nullable WriteBlocker writeBlocker() {
        return null;
    }

    /** Whether an operator has told this node to apply the entry without its command. */
    default boolean skips(long index) {
        return false;
    }

    /** Returns the versions of the rules that this state machine knows. May be called on any thread. */
    default RulesVersions rules() {
        return RulesVersions.FIRST;
    }

    /** Returns the settings of read leases. May be called on any thread. */
    default LeaseSettings readLeases() {
        return LeaseSettings.NEVER;
    }

    /** The hashes by which replicas are compared. */
    default StateHashes hashes() {
        return StateHashes.NONE;
    }

    /**
     * Returns a fingerprint of how this machine computes sin() and similar functions, or an empty string if there is
     * none. Another machine may get different digits.
     */
    default String mathFingerprint() {
        return "";
    }

    /**
     * Sets the waiter that is called when the disk is full. Call it once, before any other method. Without a waiter, a
     * full disk stops the node.
     */
    default void onFullDisk(DiskSpaceWaiter waiter) {}

    /** Whether a command only deletes data, so that a leader takes it even if its disk is almost full. Thread-safe. */
    default boolean onlyDeletes(byte[] command) {
        return false;
    }

    /** Lets the apply worker wait until a full disk has free space again. */
    interface DiskSpaceWaiter {

        /**
         * Blocks for a moment before a failed write is retried.
         *
         * @param what describes what could not be written, for the log
         * @param first whether the write failed for the first time
         * @return true to try again, false when the node is stopping
         */
        boolean awaitDiskSpace(String what, boolean first);

        /** Ends the wait. Called when the retried write has succeeded, or has failed for another reason. */
        void diskSpaceFound();
    }

    /**
     * The last applied entry, and the membership as of it.
     *
     * @param members the members with their addresses; empty when the state has none
     */
    record AppliedPosition(long index, long term, ConfState confState, List<Member> members) {

        public AppliedPosition {
            members = List.copyOf(members);
        }

        public AppliedPosition(long index, long term, ConfState confState) {
            this(index, term, confState, List.of());
        }
    }
}
