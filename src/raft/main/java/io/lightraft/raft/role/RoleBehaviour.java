package io.lightraft.raft.role;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.ProposeResult;
import io.lightraft.raft.api.ProposeResult.Outcome;
import java.util.List;

/**
 * A node's behaviour in one role. An instance lives as long as the node stays in that role and term, so votes,
 * transfers and waiting reads end with it. {@code MessageDispatcher} has already checked the term of each message: it
 * is the current term, or 0. A role ignores what it does not override.
 */
public abstract sealed class RoleBehaviour permits Follower, Candidate, Leader {

    public abstract void tick();

    /** See {@link io.lightraft.raft.Raft#silentTicks}. */
    public int silentTicks() {
        return 0;
    }

    public ProposeResult propose(long from, List<Entry> entries) {
        return ProposeResult.of(Outcome.DROPPED_NO_LEADER);
    }

    public void onAppendEntries(Message.AppendEntries append) {}

    public void onAppendEntriesResponse(Message.AppendEntriesResponse response) {}

    public void onHeartbeat(Message.Heartbeat heartbeat) {}

    public void onHeartbeatResponse(Message.HeartbeatResponse response) {}

    public void onInstallSnapshot(Message.InstallSnapshot install) {}

    public void onVoteResponse(long from, boolean granted, boolean toPreVote) {}

    public void onReadIndex(Message.ReadIndex read) {}

    public void onReadIndexResponse(Message.ReadIndexResponse response) {}

    public void onTimeoutNow() {}

    /** Asks to make {@code target} the next leader (thesis §3.10). */
    public void transferLeadership(long target) {}

    /** Keeps a leader from committing the entries after this index. */
    public void limitCommit(long index) {}

    /** Gives up the leadership, because this node can't do a leader's work. */
    public void stepDown(String reason) {}

    /** Whether this leader's log contains its own removal, so that no entry may follow. */
    public boolean isLeaving() {
        return false;
    }

    /** Discards what a peer has acknowledged, because it has lost its data. */
    public void forgetProgress(long id) {}

    /** Whether a membership change may still be in progress. */
    public boolean isConfChangePending() {
        return false;
    }

    public void forgetLeader() {}

    public void reportUnreachable(long id) {}

    public void reportSnapshot(long id, boolean success) {}

    /** Called after entries with this much payload were applied, or a snapshot was installed. */
    void onApplied(long payloadBytes) {}

    /** Called after the configuration has changed. */
    void onConfigurationChanged() {}

    /** Retries the sends that needed entries which the storage did not have in memory. */
    public void retryUnavailable() {}

    /** Returns the target of the current leadership transfer, or 0 if there is none. */
    public long transferee() {
        return 0;
    }
}
