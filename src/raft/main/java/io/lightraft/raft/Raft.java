package io.lightraft.raft;

import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Message.StorageApplyResponse;
import io.lightraft.raft.api.PeerStatus;
import io.lightraft.raft.api.ProposeResult;
import io.lightraft.raft.api.RaftConfig;
import io.lightraft.raft.api.RaftListener;
import io.lightraft.raft.api.ReadState;
import io.lightraft.raft.api.Ready;
import io.lightraft.raft.api.Role;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.log.Invariant;
import io.lightraft.raft.log.LogStorage;
import io.lightraft.raft.role.ServerState;
import io.lightraft.raft.tracker.Progress;
import io.lightraft.raft.tracker.ProgressState;
import io.lightraft.raft.tracker.ProgressTracker;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * The consensus core of one node. Messages and ticks go in through its methods, and {@link #ready} returns what the node
 * has to do. It belongs to one thread, the raft loop, and has no clock but {@link #tick}.
 */
public final class Raft {

    private final ServerState state;
    private final MessageDispatcher dispatcher;
    private final ReadyMaker readyMaker;

    public Raft(RaftConfig config, LogStorage storage, RaftListener listener) {
        state = new ServerState(config, storage, listener);
        dispatcher = new MessageDispatcher(state);
        readyMaker = new ReadyMaker(state);
    }

    /** Tells the core that one unit of time has passed. */
    public void tick() {
        state.log.retry();
        state.behaviour().tick();
    }

    /** Starts an election now, unless this node leads or may not lead. */
    public void campaign() {
        state.elections.campaign("asked");
    }

    /**
     * Handles a message from a peer or from one of this node's own workers. Messages may come late, twice or in any
     * order.
     */
    public void step(Message message) {
        if (!isResponseOfNonMember(message)) {
            dispatcher.step(message);
        }
    }

    /** Whether the message is a response from a node that is not a member, and that an election doesn't need. */
    boolean isResponseOfNonMember(Message message) {
        boolean isVote =
                message instanceof Message.RequestVoteResponse || message instanceof Message.RequestPreVoteResponse;
        boolean answer = message instanceof Message.AppendEntriesResponse
                || (isVote && !state.elections.asksForVoteOf(message.from()))
                || message instanceof Message.HeartbeatResponse
                || message instanceof Message.ReadIndexResponse;
        return answer && state.tracker.progress(message.from()) == null;
    }

    /** Proposes commands, at least one, to be appended together or not at all. */
    public ProposeResult propose(List<byte[]> commands) {
        List<Entry> entries = new ArrayList<>(commands.size());
        for (byte[] command : commands) {
            entries.add(Entry.normal(0, 0, command));
        }
        return proposeEntries(entries);
    }

    /** Proposes a membership change. It takes effect when it is applied. */
    public ProposeResult proposeConfChange(ConfChange change) {
        return proposeEntries(List.of(new Entry(0, 0, change.entryType(), change.encode())));
    }

    private ProposeResult proposeEntries(List<Entry> entries) {
        Invariant.check(!entries.isEmpty(), "a proposal must have at least one entry");
        return state.behaviour().propose(state.id(), entries);
    }

    /**
     * Applies a committed membership change. Call it for each change, in order, when the apply worker reaches the
     * change and before {@link StorageApplyResponse} reports it.
     *
     * @return the new membership
     */
    public ConfState applyConfChange(ConfChange change) {
        return state.membership.apply(change);
    }

    /**
     * Asks for the index to read at. The answer is a {@link ReadState} with the same context. If the request gets lost,
     * ask again with a context that was never used before.
     */
    public void readIndex(String context) {
        state.behaviour().onReadIndex(new Message.ReadIndex(state.id(), state.id(), 0, context));
    }

    /**
     * Asks to make {@code to} the next leader (thesis §3.10). The current leader takes no proposals until the transfer
     * is done, for one election timeout at most.
     */
    public void transferLeadership(long to) {
        state.behaviour().transferLeadership(to);
    }

    /**
     * Makes a leader that can't do its work a follower, without waiting for its peers. The voter with the longest log
     * is asked to campaign at once, if it was recently active. Does nothing in other roles.
     *
     * @param reason a word or two in lower case, for the listener
     */
    public void stepDown(String reason) {
        state.behaviour().stepDown(reason);
    }

    /**
     * Whether this leader's log contains its own removal. With {@link RaftConfig.Feature#LIVE_AFTER_CHANGES} it then
     * appends nothing more, and proposals wait for the next leader.
     */
    public boolean isLeaving() {
        return state.behaviour().isLeaving();
    }

    /**
     * Starts a new cluster on a node without data, as if a snapshot had arrived that all members have. The storage
     * worker installs it like any other snapshot.
     *
     * @param beginning the first members, and the index and term where the log begins
     */
    public void bootstrap(SnapshotMetadata beginning) {
        Invariant.check(
                state.tracker.progress().isEmpty() && lastIndex() == 0,
                "can't bootstrap a node that already has a log or members");
        state.becomeFollower(Math.max(state.term(), beginning.term()), 0, "bootstrap");
        state.membership.begin(new Snapshot(beginning, new byte[0]));
    }

    /**
     * Makes a node without a log follow {@code leader} in {@code term}, before any message of that term has arrived.
     * This counts as a vote for that leader, because the node may have forgotten its real vote in this term.
     *
     * @return false if the term is over, or this node has voted for another node in it
     */
    public boolean follow(long term, long leader) {
        Invariant.check(lastIndex() == 0, "follow() requires a node without data, but the log is not empty");
        boolean free = state.vote() == 0 || state.vote() == leader;
        if (term < state.term() || (term == state.term() && !free)) {
            return false;
        }
        state.becomeFollower(term, leader, "admitted");
        state.voteFor(leader);
        return true;
    }

    /**
     * Discards what peer {@code id} has acknowledged to this leader, because its disk was emptied. The peer is sent no
     * entries until it answers again.
     */
    public void forgetProgress(long id) {
        Invariant.check(id != state.id(), "a leader can't reset its own replication progress");
        state.behaviour().forgetProgress(id);
    }

    /**
     * Keeps this leader from committing the entries after an index, although a majority has stored them, until the limit
     * is raised or the term ends. Does nothing in other roles.
     */
    public void limitCommit(long index) {
        state.behaviour().limitCommit(index);
    }

    /** Whether this node leads, and a membership change can be appended now. */
    public boolean isFreeForConfChange() {
        return role() == Role.LEADER
                && !leadTransferPending()
                && !isLeaving()
                && !state.behaviour().isConfChangePending();
    }

    /** Sets whether this node is kept from starting elections, even when its leader asks for one. */
    public void holdBack(boolean heldBack) {
        state.elections.holdBack(heldBack);
    }

    /** Returns how long a follower has not heard from its leader, or a leader from a majority. 0 without a leader. */
    public int silentTicks() {
        return state.behaviour().silentTicks();
    }

    /**
     * Sets how much longer than its timeout a follower waits for a silent leader, and a leader for a silent majority. The
     * node still votes for others as soon as before.
     */
    public void setGraceTicks(int ticks) {
        state.timer.setGraceTicks(ticks);
    }

    /** Pauses or resumes handing out committed entries to be applied. Entries already handed out are not recalled. */
    public void pauseApplying(boolean paused) {
        state.log.pauseApplying(paused);
    }

    /** Hands out all unapplied entries again. Call it after the apply worker has dropped them. */
    public void applyAgain() {
        state.log.applyAgain();
    }

    /** Whether the apply worker has entries that it has not reported as applied yet. */
    public boolean isApplying() {
        return state.log.isApplying();
    }

    /**
     * Whether a copy of another node's state, as of this entry, may replace this node's state. The entry must be
     * committed and in this node's durable log. No later entry may have been handed out to be applied, and no snapshot
     * may be pending.
     */
    public boolean canReplaceStateAt(long index, long term) {
        return state.log.canReplaceStateAt(index, term);
    }

    /**
     * Makes a follower forget its leader, so it can vote without waiting for a timeout. Call it when the leader is
     * known to be dead.
     */
    public void forgetLeader() {
        state.behaviour().forgetLeader();
    }

    /** Tells a leader that recent messages to a peer may have been lost. */
    public void reportUnreachable(long id) {
        state.behaviour().reportUnreachable(id);
    }

    /**
     * Reports whether a snapshot was delivered. Call it once for each snapshot sent: until then {@code id} gets no more
     * entries.
     */
    public void reportSnapshot(long id, boolean success) {
        state.behaviour().reportSnapshot(id, success);
    }

    /** Retries the work that needed entries which the storage did not have in memory. */
    public void retryUnavailable() {
        state.log.retry();
        state.behaviour().retryUnavailable();
    }

    public boolean hasReady() {
        return readyMaker.hasReady();
    }

    /** Returns what the node has to do now. The core assumes that it will be done, and does not return it again. */
    public Ready ready() {
        return readyMaker.next();
    }

    public long id() {
        return state.id();
    }

    public Role role() {
        return state.role();
    }

    public long term() {
        return state.term();
    }

    /** Returns the leader's raft id, or 0 if no leader is known. */
    public long leaderId() {
        return state.leaderId();
    }

    public long commitIndex() {
        return state.log.committed();
    }

    public long appliedIndex() {
        return state.log.applied();
    }

    public long lastIndex() {
        return state.log.lastIndex();
    }

    public long firstIndex() {
        return state.log.firstIndex();
    }

    public boolean leadTransferPending() {
        return state.behaviour().transferee() != 0;
    }

    public boolean isLearner() {
        return state.isLearner();
    }

    public ConfState confState() {
        return state.tracker.confState();
    }

    /** Whether a change of the members is under way in which both the old and the new voters must agree. */
    public boolean isJoint() {
        return state.tracker.voters().isJoint();
    }

    /** Returns the ids of all members but this node, ascending. */
    public List<Long> otherMembers() {
        List<Long> others = new ArrayList<>(state.tracker.progress().keySet());
        others.remove(Long.valueOf(id()));
        return others;
    }

    /** Sets the voters that this leader hands over to when it steps down or is removed, the best first. */
    public void preferSuccessors(List<Long> successors) {
        state.tracker.prefer(successors);
    }

    /** On a leader: returns the highest index that a majority has stored, committed or not. */
    public long replicatedIndex() {
        return state.tracker.committedIndex();
    }

    /** On a leader: returns the last entry that a node is known to have stored; 0 if it is not a member. */
    public long matchIndex(long id) {
        Progress peer = state.tracker.progress(id);
        return peer == null ? 0 : peer.matchIndex();
    }

    /** Returns the highest value that a majority of the voters has reached, in both halves of a joint configuration. */
    public long reachedByMajority(LongUnaryOperator valueOfVoter) {
        return state.tracker.voters().committedIndex(valueOfVoter);
    }

    /** Returns the term of the entry at an index, or a number that is no term if the log doesn't have it. */
    public long termAt(long index) {
        return state.log.termAt(index);
    }

    /** Whether an entry of the current term is committed. */
    public boolean hasCommittedInTerm() {
        return state.log.matches(commitIndex(), term());
    }

    /** Returns all unapplied entries up to an index, or none if some are not in memory or they exceed the size. */
    public List<Entry> unappliedUpTo(long index, long maxBytes) {
        return state.log.unappliedUpTo(index, maxBytes);
    }

    /** On a leader: returns the preferred candidate, or the active one with most of the log; 0 if none is active. */
    public long mostUpToDate(List<Long> candidates) {
        return state.tracker.mostUpToDate(candidates, 0);
    }

    /** Returns the status of all members by id, this node included. Empty unless this node leads. */
    public SortedMap<Long, PeerStatus> peers() {
        SortedMap<Long, PeerStatus> peers = new TreeMap<>();
        if (state.role() == Role.LEADER) {
            state.tracker.progress().forEach((id, peer) -> peers.put(id, describe(peer)));
        }
        return peers;
    }

    private static PeerStatus describe(Progress peer) {
        boolean replicating = peer.state() == ProgressState.REPLICATE;
        return new PeerStatus(peer.matchIndex(), replicating, peer.isLearner(), peer.isRecentActive());
    }

    /** Describes the state from figure 2 of the paper, for the report of a failed node. */
    @Override
    public String toString() {
        return "role=" + role() + " term=" + term() + " vote=" + state.vote() + " commit=" + commitIndex() + " applied="
                + appliedIndex() + " last=" + lastIndex();
    }

    /** What the leader knows of its peers. Only tests call it. */
    ProgressTracker tracker() {
        return state.tracker;
    }

    /** Sets the election timeout until the next change of term or role. Only tests call it. */
    void setRandomizedElectionTimeout(int ticks) {
        state.timer.randomizedTimeoutTicks(ticks);
    }
}
