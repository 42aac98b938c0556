package io.lightraft.node.membership;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.Frame.Standing;
import io.lightraft.node.transport.frame.FrameSender;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.SnapshotMetadata;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * How a node without data becomes part of a cluster: it begins a new one together with others that have no data, or it
 * asks the leader of the existing one to admit it. Until then its core gets no Raft messages: the disk may have been
 * emptied, and with it the node forgot votes and acknowledgements on which others still rely. The leader's side is {@link
 * BlankNodeAdmission}. Owned by the raft loop.
 *
 * <p><b>Beginning.</b> All nodes write the same first snapshot, of index {@value #FIRST_INDEX}, which has the nodes of
 * {@code lightraft.toml} as voters. They do so when all of them are reachable and none has more data than that, never
 * after a timeout: an emptied disk looks like a new one, and a missing node may have the only data that is left.
 *
 * <p><b>Admission.</b> Node N has lost its disk; the leader L leads term T:
 *
 * <pre>
 *   N ── Join ────────────► L   forgets what N has acknowledged
 *                           L   appends entry d: "N is a learner"; d commits without N's old acknowledgements
 *   N ◄── Admission(T, d) ─ L   once it has applied d
 *   N   saves "no vote before my log has d", then takes part in Raft
 * </pre>
 *
 * After that nothing that N forgot can do harm:
 *
 * <ul>
 *   <li><b>A vote in a term above T.</b> N gave it before d existed, to a candidate whose log lacks d. To win, the
 *       candidate also needs the vote of a node that has stored d in term T. If that node had voted for it before, its
 *       term would have been above T, and it would have refused d. If it is asked later, it refuses the candidate, whose
 *       log is behind.
 *   <li><b>A vote in term T.</b> N counts as having voted for L ({@link Raft#follow}). It ignores older terms.
 *   <li><b>An acknowledgement.</b> The entry comes before d in L's log, so every log with d has it. N does not vote
 *       before its own log has d, and then refuses candidates that lack the entry, as it would have done before. The
 *       limit is saved first ({@link Effects#saveLeastIndexToVote}), because N may get a snapshot that is older than d,
 *       and in which it is still a voter.
 * </ul>
 *
 * <p>This relies on two things: no message that N sent before its disk was emptied reaches L after the Join (the transport
 * first closes the streams of the earlier process), and L has applied d before it answers. If N crashes before it has a
 * snapshot, it asks again.
 */
public final class ClusterBootstrap {

    public interface Effects extends FrameSender {

        /**
         * Saves that this node may not vote until its log has this index. It reaches the disk before any later write.
         */
        default void saveLeastIndexToVote(long index) {}

        /**
         * Reports that this node's situation has changed.
         *
         * @param situation what this node waits for before it is part of a cluster; null once it is
         */
        default void situation(@Nullable String situation) {}
    }

    /** The index of a new cluster's first snapshot, which has {@link #FIRST_TERM}. Elections follow in higher terms. */
    public static final long FIRST_INDEX = 1;

    public static final long FIRST_TERM = 1;

    private static final int ASK_TICKS = 5;

    /** How long a node waits before it gives the operator advice. Until then the others may just be starting. */
    private static final int ADVICE_ELECTION_TIMEOUTS = 10;

    private enum Phase {
        /** Has no data and takes no part in Raft. */
        BLANK,
        /** Writes the first snapshot of a new cluster. */
        BEGINNING,
        /** Has data, or was admitted by a leader. */
        JOINED
    }

    private final Raft raft;
    private final ReplicaConfig config;
    private final UUID incarnation;
    private final Effects effects;

    /** Whether an earlier run of this process was admitted. Then a cluster exists, whatever the other nodes say. */
    private final boolean admittedBefore;

    /**
     * Whether the other nodes of {@code lightraft.toml} have data, by raft id. Holds only the nodes that are reachable.
     */
    private final Map<Long, Standing> others = new TreeMap<>();

    private Phase phase;
    private boolean admitted;
    private boolean notMember;
    /** The raft id of a node that knows this one but is not in {@code lightraft.toml}; 0 when there is none. */
    private long unknownNode;

    private long leastIndexToVote;
    private int ticks;
    /** How long this node has known of an existing cluster without being admitted. */
    private long ticksBesideCluster;

    private @Nullable String lastSituation;

    /**
     * Starts as blank if the log is empty, and as joined otherwise.
     *
     * @param hardState the hard state at startup
     * @param leastIndexToVote the value that was saved last, or 0
     */
    public ClusterBootstrap(
            Raft raft,
            ReplicaConfig config,
            UUID incarnation,
            HardState hardState,
            long leastIndexToVote,
            Effects effects) {
        this.raft = raft;
        this.config = config;
        this.incarnation = incarnation;
        this.effects = effects;
        this.leastIndexToVote = leastIndexToVote;
        phase = raft.lastIndex() == 0 ? Phase.BLANK : Phase.JOINED;
        admittedBefore = !hardState.isEmpty();
    }

    /** Whether a node has neither log nor state. A first state whose log was not written yet counts as none. */
    public static boolean isBlank(long lastIndex, StateMachine.AppliedPosition applied) {
        return lastIndex == 0 && applied.index() <= FIRST_INDEX;
    }

    /** Whether a snapshot is the first one of a new cluster. */
    public static boolean isBeginning(SnapshotMetadata metadata) {
        return metadata.index() == FIRST_INDEX;
    }

    public boolean ignores(Message message) {
        if (phase != Phase.JOINED) {
            return true;
        }
        boolean asksForVote = message instanceof Message.RequestVote || message instanceof Message.RequestPreVote;
        if (asksForVote && !mayVote()) {
            return true;
        }
        // Such a heartbeat predates the admission: the leader still assumed that this node had its acknowledged
        // entries.
        return admitted && message instanceof Message.Heartbeat heartbeat && heartbeat.commit() > raft.lastIndex();
    }

    /** Returns the index of the entry that admitted this node when it had no data, or 0 if there is none. */
    public long leastIndexToVote() {
        return leastIndexToVote;
    }

    /** Whether the log has all entries that this node may have acknowledged and forgotten. */
    public boolean mayVote() {
        return raft.lastIndex() >= leastIndexToVote;
    }

    public void received(long from, Frame.Presence presence) {
        if (phase == Phase.BLANK && config.members().stream().anyMatch(member -> member.raftId() == from)) {
            others.put(from, presence.standing());
            beginIfPossible();
        }
        if (presence.standing() == Standing.BLANK && standing() != Standing.BLANK) {
            effects.send(from, new Frame.Presence(standing()));
        }
    }

    public void received(long from, Frame.Admission admission) {
        if (phase != Phase.BLANK || !admission.incarnation().equals(incarnation)) {
            return;
        }
        notMember = !admission.member();
        if (admission.member() && raft.follow(admission.term(), from)) {
            phase = Phase.JOINED;
            admitted = true;
            leastIndexToVote = Math.max(leastIndexToVote, admission.index());
            effects.saveLeastIndexToVote(leastIndexToVote);
        }
    }

    /** Records that a peer has refused this node, because it is not a member of the peer's cluster. */
    public void refusedBy(long peer) {
        if (phase == Phase.BLANK) {
            others.put(peer, Standing.FORMED);
            notMember = true;
        }
    }

    /** Records that a node which is not in {@code lightraft.toml} treats this one as a member. So a cluster exists. */
    public void unknownNode(long raftId) {
        unknownNode = unknownNode == 0 ? raftId : unknownNode;
    }

    /** Called when a snapshot is installed. The first snapshot of a new cluster ends the bootstrap. */
    public void stored(SnapshotMetadata metadata) {
        if (isBeginning(metadata)) {
            phase = Phase.JOINED;
        }
    }

    /** Forgets whether a peer has data. Its process may have ended, and the next one may have other data. */
    public void lost(long peer) {
        others.remove(peer);
    }

    public void tick() {
        if (phase == Phase.BLANK) {
            if (ticks++ % ASK_TICKS == 0) {
                sendToOthers(new Frame.Presence(standing()));
                if (clusterExists()) {
                    sendToOthers(new Frame.Join(incarnation));
                }
            }
            ticksBesideCluster = clusterExists() ? ticksBesideCluster + 1 : 0;
            beginIfPossible();
        }
        reportSituation();
    }

    /** Explains why there may never be a leader. Empty while the leader may just not have answered yet. */
    private String whyNoLeaderComes() {
        List<NodeId> blank = config.members().stream()
                .filter(member -> member.raftId() == config.raftId() || others.get(member.raftId()) == Standing.BLANK)
                .map(Member::nodeId)
                .toList();
        int nodes = config.members().size();
        boolean enoughHaveData = nodes - blank.size() > nodes / 2;
        if (enoughHaveData || ticksBesideCluster <= (long) ADVICE_ELECTION_TIMEOUTS * config.electionTimeoutTicks()) {
            return "";
        }
        return ". No leader can be elected while a majority has no data: " + NodeId.names(blank)
                + ". If their disks are lost for good, see " + config.howTo().recover();
    }

    private void reportSituation() {
        String situation = situation();
        if (!Objects.equals(situation, lastSituation)) {
            lastSituation = situation;
            effects.situation(situation);
        }
    }

    private void beginIfPossible() {
        // A node that is alone in its file waits a moment: it may belong to a cluster that has grown since.
        boolean alone = config.members().size() == 1;
        boolean all = missing().isEmpty() && (!alone || ticks > config.electionTimeoutTicks() / 2);
        if (all && !clusterExists()) {
            phase = Phase.BEGINNING;
            reportSituation();
            raft.bootstrap(new SnapshotMetadata(
                    ConfState.ofVoters(
                            config.members().stream().map(Member::raftId).toList()),
                    FIRST_INDEX,
                    FIRST_TERM));
        }
    }

    /** Returns the node ids of the nodes in {@code lightraft.toml} that have not been heard from. */
    private List<NodeId> missing() {
        return config.members().stream()
                .filter(member -> member.raftId() != config.raftId() && !others.containsKey(member.raftId()))
                .map(Member::nodeId)
                .toList();
    }

    private boolean clusterExists() {
        return admittedBefore || unknownNode != 0 || others.containsValue(Standing.FORMED);
    }

    private Standing standing() {
        if (phase == Phase.BLANK) {
            return admittedBefore ? Standing.FORMED : Standing.BLANK;
        }
        boolean fresh = raft.lastIndex() <= FIRST_INDEX && raft.term() <= FIRST_TERM && !admitted;
        return fresh ? Standing.FRESH : Standing.FORMED;
    }

    private void sendToOthers(Frame frame) {
        config.members().stream()
                .mapToLong(Member::raftId)
                .filter(id -> id != config.raftId())
                .forEach(id -> effects.send(id, frame));
    }

    /** Describes what this node waits for before it can take part, or returns null if it is part of a cluster. */
    @Nullable
    public String situation() {
        return situation(ticks > (long) ADVICE_ELECTION_TIMEOUTS * config.electionTimeoutTicks());
    }

    /** Like {@link #situation}, for a client. It has no advice on lost nodes, since a new cluster's first user gets it too. */
    @Nullable
    public String briefSituation() {
        return situation(/* withAdvice= */ false);
    }

    private @Nullable String situation(boolean withAdvice) {
        String node = "node " + config.nodeId();
        if (phase == Phase.JOINED) {
            return raft.lastIndex() > 0
                    ? null
                    : node + " has no data yet: it is waiting for a snapshot from the leader";
        }
        if (notMember) {
            return node
                    + " has no data, and is not a member of the cluster. Add it with "
                    + config.howTo().addMember()
                    + " on any member" + config.howTo().automaticJoin();
        }
        if (unknownNode != 0 && !others.containsValue(Standing.FORMED)) {
            return node + " has no data and will not form a new cluster, because node " + NodeId.ofRaftId(unknownNode)
                    + " of an existing cluster has it as a member. List that node in "
                    + config.howTo().nodesSetting()
                    + ", and restart this node";
        }
        if (clusterExists()) {
            return node + " has no data: it is waiting for the cluster's leader to add it" + whyNoLeaderComes();
        }
        if (phase == Phase.BEGINNING) {
            return node + " is creating a new, empty cluster "
                    + (config.members().size() == 1
                            ? "alone"
                            : "with all nodes of " + config.howTo().nodesSetting() + ": "
                                    + NodeId.names(config.members().stream()
                                            .map(Member::nodeId)
                                            .toList()));
        }
        List<NodeId> missing = missing();
        if (missing.isEmpty()) {
            return node + " has no data: it is about to create a new cluster";
        }
        String theOthers = NodeId.names(missing);
        if (!withAdvice) {
            return node + " has no data: it is waiting for " + theOthers + " to create a new cluster";
        }
        String them = missing.size() == 1 ? "it" : "them";
        return node + " has no data. A new cluster begins once all nodes of "
                + config.howTo().nodesSetting()
                + " are up; missing: "
                + theOthers
                + ". If this cluster ever had data, only " + theOthers + " may still have it: start " + them
                + ", or see docs/recovery.md. If there is no data to keep, leave " + theOthers
                + " out of " + config.howTo().nodesSetting() + config.howTo().lowerCount()
                + " on all nodes (the other nodes' indexes may change), and add "
                + them
                + " later with " + config.howTo().addMember();
    }
}
