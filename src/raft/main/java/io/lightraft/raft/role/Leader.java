package io.lightraft.raft.role;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.ProposeResult;
import io.lightraft.raft.api.ProposeResult.Outcome;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.log.InvariantViolation;
import io.lightraft.raft.log.RaftLog;
import io.lightraft.raft.tracker.Progress;
import io.lightraft.raft.tracker.ProgressState;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The leader of one term: replicates and commits entries (Raft §5.3, §5.4), confirms reads (thesis §6.4), and transfers its
 * leadership (§3.10).
 */
final class Leader extends RoleBehaviour {

    private final ServerState state;
    private final LogReplication replicator;
    private final LeaderProposals proposals;
    private final ReadIndexRounds reads;

    private long commitLimit = Long.MAX_VALUE;
    private long transferee;
    private int heartbeatElapsedTicks;
    private int ticksWithoutQuorum;

    Leader(ServerState state) {
        this.state = state;
        replicator = new LogReplication(state);
        proposals = new LeaderProposals(state);
        reads = new ReadIndexRounds(state, replicator);
    }

    /** Starts leading. The leader appends an empty entry of its own term to find out what is committed (Raft §8). */
    void start() {
        Progress self = state.tracker.progress(state.id());
        if (self == null) {
            throw new InvariantViolation("this node was elected leader but is not a cluster member");
        }
        self.becomeReplicate();
        self.recentActive(true);
        proposals.append(List.of(Entry.empty(0, 0)));
        replicator.broadcastAppend();
    }

    @Override
    public void tick() {
        heartbeatElapsedTicks++;
        state.timer.tick();
        if (state.timer.isMinimumPassed()) {
            state.timer.restart();
            boolean transferred = transferee != 0;
            // A transfer that takes longer than an election timeout has failed.
            transferee = 0;
            if (state.config.has(Feature.CHECK_QUORUM) && !checkQuorum()) {
                return;
            }
            if (transferred && state.config.has(Feature.LIVE_AFTER_CHANGES)) {
                leaveJointIfDue();
            }
        }
        if (heartbeatElapsedTicks >= state.config.heartbeatTicks()) {
            heartbeatElapsedTicks = 0;
            replicator.broadcastHeartbeat(reads.heartbeatContext());
        }
        if (state.config.has(Feature.LIVE_AFTER_CHANGES)) {
            transferIfNoVoter();
        }
    }

    /**
     * Transfers the leadership if this leader is no longer a voter. It keeps leading until a voter has taken over,
     * because it may be the only node that knows its removal is committed. The others would still need its vote, and
     * would not get it if its log were the longer one.
     */
    private void transferIfNoVoter() {
        if (transferee == 0 && !state.tracker.voters().contains(state.id())) {
            transferLeadership(mostUpToDateVoter(0));
        }
    }

    @Override
    public int silentTicks() {
        return state.tracker.isQuorumActive() ? 0 : ticksWithoutQuorum + state.timer.elapsedTicks();
    }

    private boolean checkQuorum() {
        if (state.tracker.isQuorumActive()) {
            ticksWithoutQuorum = 0;
            state.tracker.progress().forEach((id, peer) -> peer.recentActive(id == state.id()));
            return true;
        }
        ticksWithoutQuorum += state.config.electionTimeoutTicks();
        if (ticksWithoutQuorum <= state.timer.graceTicks()) {
            return true;
        }
        state.becomeFollower(state.term(), 0, "no-quorum");
        return false;
    }

    @Override
    public ProposeResult propose(long from, List<Entry> entries) {
        if (state.tracker.progress(state.id()) == null) {
            return ProposeResult.of(Outcome.DROPPED_NOT_MEMBER);
        }
        if (transferee != 0) {
            return ProposeResult.of(Outcome.DROPPED_TRANSFER);
        }
        if (state.config.has(Feature.LIVE_AFTER_CHANGES) && isLeaving()) {
            // Peers that don't know yet that the removal is committed may need this node's vote. They get it only if
            // their logs are no shorter than this one.
            return ProposeResult.of(Outcome.DROPPED_LEAVING);
        }
        ProposeResult result = proposals.append(entries);
        if (result.firstIndex() != 0) {
            replicator.broadcastAppend();
        }
        return result;
    }

    @Override
    public void onAppendEntriesResponse(Message.AppendEntriesResponse response) {
        Progress peer = state.tracker.progress(response.from());
        if (peer == null) {
            return;
        }
        peer.recentActive(true);
        if (response.reject()) {
            onRejected(peer, response);
            return;
        }
        state.log.checkAcknowledged(response.index(), response.from());
        // An accepted empty probe matches nothing new, but replication may start.
        boolean probed = peer.state() == ProgressState.PROBE && peer.matchIndex() == response.index();
        if (peer.maybeUpdate(response.index()) || probed) {
            onMatched(peer, response);
        }
    }

    /** Goes back to where the logs may match: see {@link RaftLog#findConflictByTerm} (Raft §5.3). */
    private void onRejected(Progress peer, Message.AppendEntriesResponse response) {
        long hint = response.hint();
        if (response.hintTerm() > 0) {
            hint = state.log.findConflictByTerm(hint, response.hintTerm());
        }
        if (peer.maybeDecrease(response.index(), hint)) {
            if (peer.state() == ProgressState.REPLICATE) {
                peer.becomeProbe();
            }
            replicator.maybeSendAppend(response.from(), true);
        }
    }

    private void onMatched(Progress peer, Message.AppendEntriesResponse response) {
        switch (peer.state()) {
            case PROBE -> peer.becomeReplicate();
            case SNAPSHOT -> {
                // The peer may have installed a different snapshot. Check that this log still has the entry after it.
                if (peer.matchIndex() + 1 >= state.log.firstIndex()) {
                    peer.becomeProbe();
                    peer.becomeReplicate();
                }
            }
            case REPLICATE -> peer.freeInflightsUpTo(response.index());
        }
        boolean fromPeer = response.from() != state.id();
        if (maybeCommit()) {
            replicator.broadcastCommit();
        } else if (fromPeer && peer.canBumpCommit(state.log.committed())) {
            replicator.sendCommit(response.from());
        }
        if (fromPeer) {
            replicator.sendAllEntries(response.from());
        }
        if (response.from() == transferee && peer.matchIndex() == state.log.lastIndex()) {
            sendTimeoutNow();
        }
    }

    private boolean maybeCommit() {
        if (!state.log.maybeCommit(Math.min(state.tracker.committedIndex(), commitLimit), state.term())) {
            return false;
        }
        reads.onCommitted();
        return true;
    }

    @Override
    public void limitCommit(long index) {
        boolean isRaised = index > commitLimit;
        commitLimit = index;
        if (isRaised && maybeCommit()) {
            replicator.broadcastCommit();
        }
    }

    @Override
    public void onHeartbeatResponse(Message.HeartbeatResponse response) {
        Progress peer = state.tracker.progress(response.from());
        if (peer == null) {
            return;
        }
        peer.recentActive(true);
        peer.resumeFlow();
        if (peer.matchIndex() < state.log.lastIndex() || peer.state() == ProgressState.PROBE) {
            replicator.maybeSendAppend(response.from(), true);
        }
        if (!response.context().isEmpty()) {
            reads.ack(response.from(), response.context());
        }
    }

    @Override
    public void onReadIndex(Message.ReadIndex read) {
        reads.add(read);
    }

    @Override
    public void transferLeadership(long target) {
        Progress peer = state.tracker.progress(target);
        if (peer == null || peer.isLearner() || target == transferee) {
            return;
        }
        transferee = 0;
        if (target == state.id()) {
            if (state.config.has(Feature.LIVE_AFTER_CHANGES)) {
                leaveJointIfDue();
            }
            return;
        }
        // The transfer gets one election timeout from now.
        state.timer.restart();
        transferee = target;
        if (peer.matchIndex() == state.log.lastIndex()) {
            sendTimeoutNow();
        } else {
            replicator.maybeSendAppend(target, true);
        }
    }

    /** Steps down, and asks a voter that has all committed entries to campaign. No other voter could win. */
    @Override
    public void stepDown(String reason) {
        if (state.tracker.voters().isOnly(state.id())) {
            return; // No other node can lead.
        }
        long successor = mostUpToDateVoter(state.log.committed());
        if (successor != 0) {
            state.outbox.send(new Message.TimeoutNow(state.id(), successor, state.term()));
        }
        state.becomeFollower(state.term(), 0, reason);
    }

    /** Returns the recently active voter with the highest match index, or 0 if none has reached {@code leastIndex}. */
    private long mostUpToDateVoter(long leastIndex) {
        NavigableSet<Long> others = new TreeSet<>(state.tracker.voters().ids());
        others.remove(state.id());
        return state.tracker.mostUpToDate(others.descendingSet(), leastIndex);
    }

    @Override
    public boolean isLeaving() {
        return proposals.isLeaving();
    }

    @Override
    public void forgetProgress(long id) {
        Progress peer = state.tracker.progress(id);
        if (peer != null) {
            peer.forget();
        }
    }

    @Override
    public boolean isConfChangePending() {
        return !proposals.isConfChangeApplied() || state.tracker.voters().isJoint();
    }

    private void sendTimeoutNow() {
        state.outbox.send(new Message.TimeoutNow(state.id(), transferee, state.term()));
    }

    @Override
    public long transferee() {
        return transferee;
    }

    /** Stops streaming to the peer and probes its log again, because appends may have been lost. */
    @Override
    public void reportUnreachable(long id) {
        Progress peer = state.tracker.progress(id);
        if (peer != null && peer.state() == ProgressState.REPLICATE) {
            peer.becomeProbe();
        }
    }

    /**
     * Ends a snapshot transfer. Delivered or not, the next append waits until the peer answers the snapshot or a
     * heartbeat.
     */
    @Override
    public void reportSnapshot(long id, boolean success) {
        Progress peer = state.tracker.progress(id);
        if (peer == null || peer.state() != ProgressState.SNAPSHOT) {
            return;
        }
        if (!success) {
            peer.forgetPendingSnapshot();
        }
        peer.becomeProbe();
        peer.pauseFlow();
    }

    @Override
    public void retryUnavailable() {
        replicator.forEachPeer(replicator::sendAllEntries);
    }

    @Override
    void onApplied(long payloadBytes) {
        proposals.onApplied(payloadBytes);
        leaveJointIfDue();
    }

    /**
     * Proposes to leave the joint configuration, if that is due. During a transfer the proposal is dropped. The next
     * leader then makes it, or this one if the transfer fails.
     */
    private void leaveJointIfDue() {
        if (state.tracker.confState().autoLeave() && proposals.isConfChangeApplied()) {
            ConfChange leave = ConfChange.leaveJoint();
            propose(state.id(), List.of(new Entry(0, 0, leave.entryType(), leave.encode())));
        }
    }

    @Override
    void onConfigurationChanged() {
        Progress self = state.tracker.progress(state.id());
        if (self == null || self.isLearner()) {
            if (state.config.has(Feature.STEP_DOWN_ON_REMOVAL)) {
                state.becomeFollower(state.term(), 0, "removed");
            }
            return;
        }
        if (maybeCommit()) {
            replicator.broadcastAppend();
        } else {
            // New members need not wait for the next heartbeat or proposal.
            replicator.forEachPeer(id -> replicator.maybeSendAppend(id, false));
        }
        reads.answerConfirmed();
        if (transferee != 0 && !state.tracker.voters().contains(transferee)) {
            transferee = 0;
        }
    }
}
