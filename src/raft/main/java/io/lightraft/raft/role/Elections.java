package io.lightraft.raft.role;

import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Message.RequestPreVote;
import io.lightraft.raft.api.Message.RequestPreVoteResponse;
import io.lightraft.raft.api.Message.RequestVote;
import io.lightraft.raft.api.Message.RequestVoteResponse;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.api.Role;
import io.lightraft.raft.log.LogEnd;
import io.lightraft.raft.log.LogStorage;
import io.lightraft.raft.tracker.Progress;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs this node's campaigns, and answers the vote requests of others (Raft §5.2, §5.4.1). */
public final class Elections {

    private final ServerState state;
    private final LostEntries lost;
    private boolean heldBack;

    Elections(ServerState state, LostEntries lost) {
        this.state = state;
        this.lost = lost;
    }

    public void holdBack(boolean newHeldBack) {
        heldBack = newHeldBack;
    }

    /**
     * Handles a tick on a non-leader. At the timeout, a node that can't campaign, such as a learner, just forgets its
     * leader.
     */
    void tick() {
        state.timer.tick();
        if (!state.timer.isExpired() || (state.leaderId() != 0 && state.timer.isInGrace())) {
            return;
        }
        if (state.isPromotable()) {
            state.timer.restart();
            campaign("election-timeout");
        }
        if (state.role() == Role.FOLLOWER && state.leaderId() != 0) {
            state.forgetLeader();
        }
    }

    /** Starts a campaign if this node may. With pre-vote on, it starts with a pre-vote. */
    public void campaign(String reason) {
        if (!mayCampaign()) {
            return;
        }
        if (state.config.has(Feature.PRE_VOTE)) {
            preElection(reason);
        } else {
            election(false, reason);
        }
    }

    /** Campaigns at the leader's request. A pre-vote is not needed then (thesis §3.10). */
    void campaignForTransfer() {
        if (mayCampaign()) {
            election(true, "transfer");
        }
    }

    private boolean mayCampaign() {
        return !heldBack && state.role() != Role.LEADER && state.isPromotable() && !hasUnappliedConfChange();
    }

    /**
     * Whether a committed membership change waits to be applied. A majority of the old configuration may not be a
     * majority of the new one. Entries that are not in memory right now count as a change.
     */
    private boolean hasUnappliedConfChange() {
        try {
            return !state.log.unappliedConfChanges(state.log.committed() + 1).isEmpty();
        } catch (LogStorage.TemporarilyUnavailableException e) {
            return true;
        }
    }

    private void preElection(String reason) {
        state.becomePreCandidate(reason);
        if (lost.areMissingFrom(logEnd())) {
            announceCommitted();
        }
        long term = state.term() + 1;
        List<Long> possibleVoters = List.copyOf(state.membership.possibleVoters());
        for (long voter : askedForVotes()) {
            state.outbox.send(
                    voter == state.id()
                            ? new RequestPreVoteResponse(voter, voter, term, /* reject= */ false)
                            : new RequestPreVote(
                                    state.id(),
                                    voter,
                                    term,
                                    state.log.lastTerm(),
                                    state.log.lastIndex(),
                                    possibleVoters));
        }
    }

    /** A node that has lost entries also needs an answer from those whose votes don't count yet. */
    private Set<Long> askedForVotes() {
        return lost.areMissingFrom(logEnd())
                ? state.membership.possibleVoters()
                : state.tracker.voters().ids();
    }

    public boolean asksForVoteOf(long node) {
        return askedForVotes().contains(node);
    }

    /** Starts an election. The node's own vote is sent like any other, so it counts only once it is on disk. */
    void election(boolean transfer, String reason) {
        state.becomeCandidate(reason);
        long term = state.term();
        for (long voter : askedForVotes()) {
            state.outbox.send(
                    voter == state.id()
                            ? new RequestVoteResponse(voter, voter, term, /* reject= */ false)
                            : new RequestVote(
                                    state.id(), voter, term, state.log.lastTerm(), state.log.lastIndex(), transfer));
        }
    }

    /** Whether this node may lead with these votes. Whoever grants one shows that it has no newer log. */
    boolean mayLeadWith(Map<Long, Boolean> votes) {
        List<Long> others = askedForVotes().stream()
                .filter(voter -> !votes.getOrDefault(voter, false))
                .toList();
        return lost.allowLeaderWith(logEnd(), others);
    }

    private LogEnd logEnd() {
        return new LogEnd(state.log.lastIndex(), state.log.lastTerm());
    }

    /** Lets voters that don't know of their promotion learn of it, so that they campaign; see {@link LostEntries}. */
    private void announceCommitted() {
        long index = state.log.committed();
        for (long voter : state.tracker.voters().ids()) {
            if (voter != state.id()) {
                state.outbox.send(new Message.Committed(state.id(), voter, 0, state.log.termAt(index), index));
            }
        }
    }

    private boolean isUpToDate(long candidate, long lastIndex, long lastTerm) {
        return state.log.isUpToDate(lastIndex, lastTerm)
                && lost.allowVoteFor(candidate, new LogEnd(lastIndex, lastTerm));
    }

    /**
     * Grants or rejects a vote. A learner votes too: it may have been promoted without knowing it yet, and its vote may
     * be needed to elect the leader that tells it.
     *
     * @param request a request of the current term
     */
    public void onRequestVote(RequestVote request) {
        boolean free = state.vote() == 0 && state.leaderId() == 0;
        boolean grant = (free || state.vote() == request.from())
                && isUpToDate(request.from(), request.lastLogIndex(), request.lastLogTerm());
        state.outbox.send(new RequestVoteResponse(state.id(), request.from(), state.term(), !grant));
        if (grant) {
            state.grantVote(request.from());
        } else {
            sendCommitted(request.from(), request.lastLogIndex());
        }
    }

    /** Grants or rejects a pre-vote. A grant carries the requested term, or the candidate would drop it as stale. */
    public void onRequestPreVote(RequestPreVote request) {
        lost.heard(request);
        state.timer.waiveGrace(); // the candidate may be unable to win, as with a shorter log
        boolean free = state.vote() == 0 && state.leaderId() == 0;
        boolean grant = (free || state.vote() == request.from() || request.term() > state.term())
                && isUpToDate(request.from(), request.lastLogIndex(), request.lastLogTerm());
        long term = grant ? request.term() : state.term();
        state.outbox.send(new RequestPreVoteResponse(state.id(), request.from(), term, !grant));
        if (!grant) {
            sendCommitted(request.from(), request.lastLogIndex());
        }
    }

    /**
     * Tells a rejected candidate what is committed, if this node is not a voter. A removed voter can't campaign, but
     * still refuses its vote to a shorter log. A candidate that needs this vote does not know that the removal is
     * committed. Telling it ends the deadlock: it applies the removal, and no longer needs the vote.
     */
    private void sendCommitted(long candidate, long candidateLastIndex) {
        Progress self = state.tracker.progress(state.id());
        long index = Math.min(state.log.committed(), candidateLastIndex);
        long term = state.log.termAt(index);
        boolean noVoter = self == null || self.isLearner();
        if (state.config.has(Feature.LIVE_AFTER_CHANGES) && noVoter && index > 0 && term > 0) {
            state.outbox.send(new Message.Committed(state.id(), candidate, 0, term, index));
        }
    }

    /** Advances the commit index. If that commits a membership change, a campaign under the old configuration ends. */
    public void onCommitted(Message.Committed message) {
        boolean campaigning = state.role() == Role.CANDIDATE || state.role() == Role.PRE_CANDIDATE;
        if (state.log.learnCommit(message.index(), message.logTerm()) && campaigning && hasUnappliedConfChange()) {
            state.becomeFollower(state.term(), 0, "members-change");
        }
    }
}
