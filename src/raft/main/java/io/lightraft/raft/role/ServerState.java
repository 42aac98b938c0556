package io.lightraft.raft.role;

import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.RaftConfig;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.api.RaftListener;
import io.lightraft.raft.api.Role;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.log.Invariant;
import io.lightraft.raft.log.LogStorage;
import io.lightraft.raft.log.RaftLog;
import io.lightraft.raft.tracker.Progress;
import io.lightraft.raft.tracker.ProgressTracker;

/**
 * The state of one server (Raft, figure 2), and its transitions from one role to another (figure 4):
 *
 * <pre>
 *   FOLLOWER      -> PRE_CANDIDATE, CANDIDATE   no leader was heard from; the leader asked for it
 *   PRE_CANDIDATE -> CANDIDATE                  a majority would vote for it
 *   CANDIDATE     -> LEADER                     a majority voted for it
 *   PRE_CANDIDATE, CANDIDATE -> itself          the election took too long
 *   any           -> FOLLOWER                   a higher term, a leader, a lost election, no quorum, removal, stall
 * </pre>
 */
public final class ServerState {

    public final RaftConfig config;
    public final RaftLog log;
    public final ProgressTracker tracker;
    public final ElectionTimer timer;
    public final Outbox outbox;
    public final Elections elections;
    public final Membership membership;

    private final RaftListener listener;
    private long term;
    private long vote;
    private long leaderId;
    private Role role = Role.FOLLOWER;
    private RoleBehaviour behaviour;

    public ServerState(RaftConfig config, LogStorage storage, RaftListener listener) {
        this.config = config;
        this.listener = listener;
        log = new RaftLog(
                storage, config.limits().maxCommittedSizePerReadyBytes(), config.has(Feature.APPLY_BEFORE_STORED));
        tracker = new ProgressTracker(
                config.limits().maxInflightMessages(), config.limits().maxInflightBytes());
        timer = new ElectionTimer(config.electionTimeoutTicks(), config.seed() + config.id());
        outbox = new Outbox(config);
        elections = new Elections(this, new LostEntries(config.id(), storage));
        membership = new Membership(this);
        HardState hard = storage.initialHardState();
        term = hard.term();
        vote = hard.vote();
        log.start(hard.commit(), config.appliedIndex());
        behaviour = new Follower(this);
        membership.rebuild(config.confState());
    }

    public void becomeFollower(long nextTerm, long leader, String reason) {
        Role from = role;
        boolean changed = from != Role.FOLLOWER || nextTerm != term;
        reset(nextTerm);
        leaderId = leader;
        enter(Role.FOLLOWER, new Follower(this));
        if (changed) {
            listener.roleChanged(from, role, term, reason);
        }
    }

    /** Starts a pre-vote. It is only a poll, so term, vote and timer stay as they are (thesis §9.6). */
    void becomePreCandidate(String reason) {
        Invariant.check(role != Role.LEADER, "invalid transition from leader to pre-candidate");
        Role from = role;
        leaderId = 0;
        enter(Role.PRE_CANDIDATE, new Candidate(this, true));
        listener.roleChanged(from, role, term, reason);
    }

    void becomeCandidate(String reason) {
        Invariant.check(role != Role.LEADER, "invalid transition from leader to candidate");
        Role from = role;
        reset(term + 1);
        vote = config.id();
        enter(Role.CANDIDATE, new Candidate(this, false));
        listener.roleChanged(from, role, term, reason);
    }

    void becomeLeader(String reason) {
        Invariant.check(role == Role.CANDIDATE, "invalid transition to leader from ", role);
        Role from = role;
        reset(term);
        leaderId = config.id();
        Leader leader = new Leader(this);
        enter(Role.LEADER, leader);
        listener.roleChanged(from, role, term, reason);
        leader.start();
    }

    private void enter(Role next, RoleBehaviour nextBehaviour) {
        role = next;
        behaviour = nextBehaviour;
    }

    private void reset(long nextTerm) {
        Invariant.check(nextTerm >= term, "the term decreased from ", term, " to ", nextTerm);
        if (nextTerm != term) {
            term = nextTerm;
            vote = 0;
        }
        leaderId = 0;
        timer.restart();
        timer.randomize();
        tracker.reset(config.id(), log.lastIndex());
    }

    /** Records a message from this term's leader, and restarts the election timer. */
    void follow(long leader) {
        timer.restart();
        leaderId = leader;
    }

    void forgetLeader() {
        leaderId = 0;
    }

    void grantVote(long candidate) {
        Invariant.check(
                vote == 0 || vote == candidate, "this node voted twice in term ", term, ": ", vote, ", ", candidate);
        timer.restart();
        vote = candidate;
    }

    /** Records a vote for a leader that is already elected. */
    public void voteFor(long leader) {
        vote = leader;
    }

    /** Records that the apply worker has reached {@code index}. The applied index never goes back. */
    public void appliedTo(long index, long entryBytes, long payloadBytes) {
        log.appliedTo(Math.max(index, log.applied()), entryBytes);
        behaviour.onApplied(payloadBytes);
    }

    /** Records that a snapshot is installed, on disk and in the state machine. */
    public void snapshotInstalled(Snapshot snapshot) {
        log.unstable.stableSnapshotTo(snapshot.metadata().index());
        appliedTo(snapshot.metadata().index(), 0, 0);
    }

    /** Whether this node may campaign: it is a voter, and has no snapshot waiting to be installed. */
    boolean isPromotable() {
        Progress self = tracker.progress(config.id());
        return self != null && !self.isLearner() && !log.hasPendingSnapshot();
    }

    public boolean isLearner() {
        Progress self = tracker.progress(config.id());
        return self != null && self.isLearner();
    }

    public HardState hardState() {
        return new HardState(term, vote, log.committed());
    }

    public long id() {
        return config.id();
    }

    public long term() {
        return term;
    }

    public long vote() {
        return vote;
    }

    public long leaderId() {
        return leaderId;
    }

    public Role role() {
        return role;
    }

    public RoleBehaviour behaviour() {
        return behaviour;
    }
}
