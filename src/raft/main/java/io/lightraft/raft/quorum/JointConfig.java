package io.lightraft.raft.quorum;

import io.lightraft.raft.api.ConfState;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/**
 * Two sets of voters, both of which must agree (Raft §6).
 *
 * <pre>
 *   acknowledged     1:9  2:9  3:5  4:7  5:4
 *   incoming (1 4 5)  9             7    4     a majority has 7
 *   outgoing (1 2 3)  9    9    5              a majority has 9
 *   committed                                  7
 * </pre>
 *
 * @param outgoing the configuration that is being left; empty unless a change is under way
 */
public record JointConfig(MajorityConfig incoming, MajorityConfig outgoing) {

    public static JointConfig of(ConfState confState) {
        return new JointConfig(new MajorityConfig(confState.voters()), new MajorityConfig(confState.votersOutgoing()));
    }

    public boolean isJoint() {
        return !outgoing.ids().isEmpty();
    }

    public boolean contains(long id) {
        return incoming.ids().contains(id) || outgoing.ids().contains(id);
    }

    /** Whether this id is the only voter. */
    public boolean isOnly(long id) {
        return ids().equals(Set.of(id));
    }

    /** The voters of both halves, ascending. */
    public SortedSet<Long> ids() {
        SortedSet<Long> ids = new TreeSet<>(incoming.ids());
        ids.addAll(outgoing.ids());
        return ids;
    }

    /** Returns the highest index that both majorities have acknowledged. See {@link MajorityConfig#committedIndex}. */
    public long committedIndex(LongUnaryOperator ackedIndex) {
        return Math.min(incoming.committedIndex(ackedIndex), outgoing.committedIndex(ackedIndex));
    }

    /** Counts the votes. The election is won when it is won in both halves, and lost as soon as it is lost in one. */
    public VoteResult voteResult(Map<Long, Boolean> votes) {
        VoteResult in = incoming.voteResult(votes);
        VoteResult out = outgoing.voteResult(votes);
        if (in == out) {
            return in;
        }
        return in == VoteResult.LOST || out == VoteResult.LOST ? VoteResult.LOST : VoteResult.PENDING;
    }
}
