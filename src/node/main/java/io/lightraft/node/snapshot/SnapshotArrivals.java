package io.lightraft.node.snapshot;

import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Message;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds back a received snapshot until the apply worker is idle, and no older copy is about to replace the state.
 * Without that:
 *
 * <pre>
 *   apply worker   gets entry 7, which removes node 3
 *   core           accepts a snapshot of index 20, and adopts its members at once
 *   apply worker   reaches entry 7; the core removes node 3 from the members of index 20,
 *                  and the state saves the result as the members of index 7
 * </pre>
 *
 * Owned by the raft loop.
 */
public final class SnapshotArrivals {

    private final Raft raft;
    private final BooleanSupplier stateIsReplaced;
    private @Nullable Message waiting;

    /**
     * Creates an instance with no snapshot waiting.
     *
     * @param stateIsReplaced whether this node's state is being replaced by a copy right now
     */
    public SnapshotArrivals(Raft raft, BooleanSupplier stateIsReplaced) {
        this.raft = raft;
        this.stateIsReplaced = stateIsReplaced;
    }

    /** Accepts a received snapshot, in place of any that still waits. */
    public void arrived(Message.InstallSnapshot snapshot) {
        waiting = snapshot;
        deliverIfIdle();
    }

    /**
     * Whether to drop an append that follows a snapshot which still waits. The core would reject it, and the leader
     * would conclude that the snapshot got lost.
     */
    public boolean ignores(Message message) {
        return waiting != null
                && message instanceof Message.AppendEntries append
                && append.prevLogIndex() > raft.lastIndex();
    }

    /**
     * Passes the waiting snapshot to the core, once nothing else changes the state. Call it in every turn of the loop.
     */
    public void deliverIfIdle() {
        Message snapshot = waiting;
        if (snapshot != null && !raft.isApplying() && !stateIsReplaced.getAsBoolean()) {
            waiting = null;
            raft.step(snapshot);
        }
    }
}
