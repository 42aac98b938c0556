package io.lightraft.raft.quorum;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * A set of voters that decides by majority.
 *
 * <p>The empty set agrees to everything: so one half of a {@link JointConfig} may be empty without special cases.
 */
public record MajorityConfig(List<Long> ids) {

    /**
     * The highest index that a majority has acknowledged (Raft, figure 2: "a majority of matchIndex[i] &gt;= N");
     * {@link Long#MAX_VALUE} for the empty set.
     *
     * @param ackedIndex the index that a voter has acknowledged, 0 when nothing is known of it
     */
    public long committedIndex(LongUnaryOperator ackedIndex) {
        if (ids.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long[] acked = new long[ids.size()];
        for (int i = 0; i < acked.length; i++) {
            acked[i] = ackedIndex.applyAsLong(ids.get(i));
        }
        Arrays.sort(acked);
        return acked[acked.length - majority()];
    }

    /**
     * Counts the votes.
     *
     * @param votes yes or no by voter; voters that have not voted are absent
     */
    public VoteResult voteResult(Map<Long, Boolean> votes) {
        int granted = 0;
        int missing = 0;
        for (long id : ids) {
            Boolean vote = votes.get(id);
            if (vote == null) {
                missing++;
            } else if (vote) {
                granted++;
            }
        }
        if (ids.isEmpty() || granted >= majority()) {
            return VoteResult.WON;
        }
        return granted + missing >= majority() ? VoteResult.PENDING : VoteResult.LOST;
    }

    private int majority() {
        return ids.size() / 2 + 1;
    }
}
