package io.lightraft.node.membership;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameSender;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Message;
import java.util.function.LongSupplier;

/**
 * Tells nodes that they were removed, if they missed it because they were down or cut off. Such a node asks for votes, as no
 * leader sends it anything. Each member that it asks answers {@link Frame.NotMember}, and it stops campaigning.
 *
 * <p>One answer is enough, although its sender may not know yet that the node was added again: the node only stops
 * campaigning. It campaigns again when it hears from a leader, or has applied more than the sender had. It never stops
 * if its own log is longer than what the sender had applied. Then it may be the only one with the entry that adds it
 * again, and has to lead:
 *
 * <pre>
 *   member   applied up to 6: "node 3 is removed"
 *   node 3   log up to 7:     "node 3 is added"      may campaign
 * </pre>
 *
 * Owned by the raft loop.
 */
public final class RemovedNodes {

    public interface Effects extends FrameSender {

        /** Called when this node learns that it was removed, or that it is a member again. */
        default void removed(boolean removed) {}
    }

    private final Raft raft;
    private final LongSupplier admittedBy;
    private final Effects effects;

    /**
     * The highest applied index of the members that have said this node is removed; 0 if none has, or that is outdated.
     */
    private long removedAsOfIndex;

    private boolean removedAtLastTick;

    /**
     * Creates the removal check of one node.
     *
     * @param admittedBy the index of the entry that admitted this node, or 0. An older state doesn't know of the
     *     admission
     */
    public RemovedNodes(Raft raft, LongSupplier admittedBy, Effects effects) {
        this.raft = raft;
        this.admittedBy = admittedBy;
        this.effects = effects;
    }

    /** Answers a node that asks for a vote and is not a member. */
    public void received(long from, Message message) {
        if (message instanceof Message.RequestPreVote || message instanceof Message.RequestVote) {
            received(from);
        }
    }

    /**
     * Tells a sender that it is not a member, if that is so. This also reaches removed learners, which never ask for
     * votes.
     */
    public void received(long from) {
        if (raft.appliedIndex() > 0 && !raft.confState().isMember(from)) {
            effects.send(from, new Frame.NotMember(raft.appliedIndex()));
        }
    }

    /**
     * Records a member's answer that this node is not a member.
     *
     * @param index that member's applied index
     */
    public void notMember(long index) {
        if (raft.leaderId() == 0 && index >= raft.appliedIndex()) {
            removedAsOfIndex = Math.max(removedAsOfIndex, index);
        }
    }

    public void tick() {
        if (raft.leaderId() != 0 || raft.appliedIndex() > removedAsOfIndex) {
            removedAsOfIndex = 0;
        }
        // A node that knows no voters has no data yet, and was not removed.
        boolean removed = isRemoved() && !raft.confState().voters().isEmpty();
        if (removed != removedAtLastTick) {
            removedAtLastTick = removed;
            effects.removed(removed);
        }
    }

    public boolean wasRemovedAtLastTick() {
        return removedAtLastTick;
    }

    /**
     * Whether this node is known to be removed. Its own state counts only when it has applied all committed entries, as
     * one of them may add it again.
     */
    public boolean isRemoved() {
        long admission = admittedBy.getAsLong();
        return removedAsOfIndex > 0 && removedAsOfIndex >= admission
                || raft.appliedIndex() >= Math.max(admission, raft.commitIndex()) && isNotMember();
    }

    public boolean mayNotCampaign() {
        return isNotMember() || (removedAsOfIndex > 0 && raft.lastIndex() <= removedAsOfIndex);
    }

    /** Whether this node's own configuration does not contain it. */
    private boolean isNotMember() {
        return !raft.confState().isMember(raft.id());
    }
}
