package io.lightraft.node.health;

import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Role;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lets another node lead when this one's disk is full. A full leader takes no writes, and tries to transfer its leadership to
 * each other voter in turn. A voter whose disk is full, too, ignores that. So a node with free space becomes the leader if
 * there is one. Votes, elections and reads go on, as some space is kept free for them. Owned by the raft loop.
 */
final class FullDisk {

    private final Raft raft;
    private final int transferTicks;
    private @Nullable String shortage;
    private long lastTarget;
    private int ticksToTransfer;

    /**
     * Creates the handler of one node.
     *
     * @param transferTicks the ticks between two attempts; longer than the core waits for a transfer to succeed
     */
    FullDisk(Raft raft, int transferTicks) {
        this.raft = raft;
        this.transferTicks = transferTicks;
    }

    /**
     * Records a shortage, and tries to transfer the leadership right away.
     *
     * @param newShortage describes the shortage; null when there is enough space again
     */
    void shortage(@Nullable String newShortage) {
        shortage = newShortage;
        ticksToTransfer = 0;
        if (newShortage != null) {
            transferLeadership();
        }
    }

    void tick() {
        if (shortage != null && --ticksToTransfer <= 0) {
            transferLeadership();
        }
    }

    boolean ignores(Message message) {
        return shortage != null && message instanceof Message.TimeoutNow;
    }

    private void transferLeadership() {
        if (raft.role() != Role.LEADER) {
            return;
        }
        ticksToTransfer = transferTicks;
        TreeSet<Long> voters = new TreeSet<>();
        raft.peers().forEach((id, peer) -> {
            if (id != raft.id() && peer.recentActive() && !peer.learner()) {
                voters.add(id);
            }
        });
        if (!voters.isEmpty()) {
            Long next = voters.higher(lastTarget);
            lastTarget = next == null ? voters.first() : next;
            raft.transferLeadership(lastTarget);
        }
    }
}
