package io.lightraft.raft.role;

import io.lightraft.raft.api.Message;
import java.util.HashMap;
import java.util.Map;

/** A server that campaigns: it collects votes, or first promises of votes with pre-vote (Raft §5.2, thesis §9.6). */
final class Candidate extends RoleBehaviour {

    private final ServerState state;
    private final boolean pre;
    private final Map<Long, Boolean> votes = new HashMap<>();

    Candidate(ServerState state, boolean pre) {
        this.state = state;
        this.pre = pre;
    }

    @Override
    public void tick() {
        state.elections.tick();
    }

    @Override
    public void onVoteResponse(long from, boolean granted, boolean toPreVote) {
        if (toPreVote != pre) {
            return;
        }
        votes.putIfAbsent(from, granted);
        switch (state.tracker.voters().voteResult(votes)) {
            case WON -> {
                if (!state.elections.mayLeadWith(votes)) {
                    return;
                }
                if (pre) {
                    state.elections.election(false, "pre-vote-won");
                } else {
                    state.becomeLeader("election-won");
                }
            }
            case LOST -> state.becomeFollower(state.term(), 0, pre ? "pre-vote-lost" : "election-lost");
            case PENDING -> {}
        }
    }

    @Override
    public void onAppendEntries(Message.AppendEntries append) {
        yieldTo(append.from()).onAppendEntries(append);
    }

    @Override
    public void onHeartbeat(Message.Heartbeat heartbeat) {
        yieldTo(heartbeat.from()).onHeartbeat(heartbeat);
    }

    @Override
    public void onInstallSnapshot(Message.InstallSnapshot install) {
        yieldTo(install.from()).onInstallSnapshot(install);
    }

    /** Becomes a follower of the candidate that has won this term. */
    private RoleBehaviour yieldTo(long leader) {
        state.becomeFollower(state.term(), leader, "leader-found");
        return state.behaviour();
    }
}
