package io.lightraft.raft.tracker;

import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.quorum.JointConfig;
import io.lightraft.raft.quorum.VoteResult;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The configuration in force and the progress of all its members, this node included. */
public final class ProgressTracker {

    private final int maxInflightMessages;
    private final long maxInflightBytes;
    private ConfState confState = ConfState.EMPTY;
    private JointConfig voters = JointConfig.of(confState);
    private SortedMap<Long, Progress> progress = new TreeMap<>();
    private final LongUnaryOperator matchIndex = this::matchIndex;
    private List<Long> preferred = List.of();

    public ProgressTracker(int maxInflightMessages, long maxInflightBytes) {
        this.maxInflightMessages = maxInflightMessages;
        this.maxInflightBytes = maxInflightBytes;
    }

    public void switchTo(ConfState next, SortedMap<Long, Progress> members) {
        confState = next;
        voters = JointConfig.of(next);
        progress = members;
    }

    /** Forgets all that was learned of the members (Raft, figure 2: "reinitialized after election"). */
    public void reset(long selfId, long lastIndex) {
        progress.replaceAll((id, old) -> {
            Progress fresh = newProgress(lastIndex + 1, false);
            fresh.learner(old.isLearner());
            if (id == selfId) {
                fresh.maybeUpdate(lastIndex);
            }
            return fresh;
        });
    }

    private Progress newProgress(long nextIndex, boolean recentActive) {
        return new Progress(nextIndex, new Inflights(maxInflightMessages, maxInflightBytes), recentActive);
    }

    /**
     * Creates the progress of a new member. It counts as active: it has had no time to answer, and must not fail the
     * quorum check.
     */
    public Progress newMember(long lastIndex) {
        return newProgress(Math.max(lastIndex, 1), true);
    }

    public void prefer(List<Long> successors) {
        preferred = successors;
    }

    /**
     * Returns the first preferred candidate, or else the recently active one with the highest match index. Returns 0 if
     * none has reached {@code leastIndex}.
     */
    public long mostUpToDate(Collection<Long> candidates, long leastIndex) {
        for (long id : preferred) {
            if (candidates.contains(id) && matchIndex(id) >= leastIndex) {
                return id;
            }
        }
        long best = 0;
        long indexToBeat = leastIndex - 1;
        for (long id : candidates) {
            Progress peer = progress.get(id);
            if (peer != null && peer.isRecentActive() && peer.matchIndex() > indexToBeat) {
                best = id;
                indexToBeat = peer.matchIndex();
            }
        }
        return best;
    }

    public ConfState confState() {
        return confState;
    }

    public JointConfig voters() {
        return voters;
    }

    /** Returns the progress of all members, sorted by id. */
    public SortedMap<Long, Progress> progress() {
        return progress;
    }

    /** Returns a member's progress, or null if {@code id} is not a member. */
    public @Nullable Progress progress(long id) {
        return progress.get(id);
    }

    /**
     * Returns the highest index that a quorum has acknowledged. Whether it may be committed also depends on its term.
     */
    public long committedIndex() {
        return voters.committedIndex(matchIndex);
    }

    /** Whether a majority of the voters was heard from since the last quorum check. */
    public boolean isQuorumActive() {
        Map<Long, Boolean> active = new HashMap<>();
        progress.forEach((id, peer) -> {
            if (!peer.isLearner()) {
                active.put(id, peer.isRecentActive());
            }
        });
        return voters.voteResult(active) == VoteResult.WON;
    }

    private long matchIndex(long id) {
        Progress peer = progress.get(id);
        return peer == null ? 0 : peer.matchIndex();
    }
}
