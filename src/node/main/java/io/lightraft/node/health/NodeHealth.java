package io.lightraft.node.health;

import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Fault;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.state.WriteBlocker;
import io.lightraft.node.health.HealthRule.Handover;
import io.lightraft.node.health.HealthRule.Verdict;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameSender;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Role;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects this node's faults, has {@link HealthRule} judge them, and carries the verdict out. Time is counted in ticks,
 * so that a pause of the whole process does not look like a hanging disk. Owned by the raft loop.
 */
public final class NodeHealth {

    public interface Effects extends FrameSender {

        /** Whether a large frame from this peer is arriving slowly, but steadily. */
        default boolean isReceivingFrom(long peer) {
            return false;
        }

        /** The index of the entry that the apply worker is executing or committing; empty while it waits. */
        default OptionalLong runningIndex() {
            return OptionalLong.empty();
        }

        /** See {@link io.lightraft.node.api.state.StateMachine#onlyDeletes}. */
        default boolean onlyDeletes(byte[] command) {
            return false;
        }

        /** Whether applying is suspended on purpose, for a vacuum or to install a snapshot. */
        default boolean isReplacingFile() {
            return false;
        }
    }

    private static final Logger log = LoggerFactory.getLogger(NodeHealth.class);

    /** The election timeouts between two attempts to transfer the leadership. An attempt takes up to one. */
    private static final int TRANSFER_ELECTION_TIMEOUTS = 2;

    /** How long clients wait on a node that can't apply entries. Another node may be able to answer at once. */
    private static final int STANDSTILL_TIMEOUT_MILLIS = 3_000;

    private final Raft raft;
    private final ReplicaConfig config;
    private final Patience patience;
    private final Supplier<@Nullable String> quarantine;
    private final ClockSkewDetector clocks;
    private final Effects effects;
    private final PeerProgress peers;
    private final OwnProgress progress;
    private final ArrivedProposals proposals = new ArrivedProposals();

    /** The faults that were logged since this node last kept up. */
    private final Set<Fault> logged = EnumSet.noneOf(Fault.class);

    private @Nullable String diskShortage;
    private boolean waitsForDisk;

    /** Describes the entry that can't be applied here; null if there is none. */
    private @Nullable String stuckReason;

    private @Nullable WriteBlocker blocker;

    private Verdict verdict = HealthRule.judge(Set.of(), Role.FOLLOWER, List.of());
    private long ticks;
    private long standstillMillis;
    private long leaderlessMillis;
    private long nextTransferMillis;
    private int transfers;
    private long appliedIndex;
    private volatile long leastAppliedElsewhere;
    private volatile long appliedByLeader;

    /** On a leader, how long writes have been waiting without any being applied. */
    private long writesWaitMillis;

    /**
     * Creates the health check of one node.
     *
     * @param quarantine why this node is in quarantine; null when it is not
     */
    public NodeHealth(
            Raft raft,
            ReplicaConfig config,
            Supplier<@Nullable String> quarantine,
            PeerContacts contacts,
            ClockSkewDetector clocks,
            Effects effects) {
        this.raft = raft;
        this.config = config;
        this.quarantine = quarantine;
        this.clocks = clocks;
        this.effects = effects;
        patience = Patience.of(config);
        peers = new PeerProgress(raft, contacts, patience);
        progress = new OwnProgress(raft, peers, patience, config.tickMillis(), effects);
    }

    public HowTo howTo() {
        return config.howTo();
    }

    /** Records that a write was handed to the storage worker. */
    public void handedOut(Message.StorageAppend append) {
        progress.handedOut(append);
    }

    /** Records a response from the storage worker. */
    public void answered(Message response) {
        progress.answered(response);
    }

    /** Notes a peer's answers, which show that small messages pass in both directions. */
    public void received(Message message) {
        if (message instanceof Message.HeartbeatResponse || message instanceof Message.RequestVoteResponse) {
            peers.heard(message.from());
        }
    }

    public void received(long peer, Frame.Proposals frame) {
        proposals.received(peer, frame);
    }

    public void received(long peer, Frame.Progress report) {
        peers.received(peer, report);
    }

    /** Returns the fault that a peer has recently reported. */
    public Fault faultOf(long peer) {
        return peers.faults().getOrDefault(NodeId.ofRaftId(peer), Fault.NONE);
    }

    /** Whether another node reports that it has applied the entry, which shows that the entry is not at fault. */
    public boolean isAppliedElsewhere(long index) {
        return peers.hasAnyApplied(index);
    }

    /**
     * Records a shortage of disk space.
     *
     * @param shortage describes the shortage; null when there is enough space again
     * @param workerWaits whether this node can't go on until there is space
     */
    public void shortage(@Nullable String shortage, boolean workerWaits) {
        diskShortage = shortage;
        waitsForDisk = workerWaits;
        judge();
    }

    /**
     * Records whether this node is stuck at an entry.
     *
     * @param why why it can't apply the next entry; null when it can
     */
    public void setStuckReason(@Nullable String why) {
        stuckReason = why;
        judge();
    }

    /** Records what has been holding up writes for seconds; null if nothing has. A stuck leader hands over. */
    public void setBlocker(@Nullable WriteBlocker newBlocker) {
        boolean wasStuck = stuckCall() != null;
        blocker = newBlocker;
        if (wasStuck != (stuckCall() != null)) {
            judge();
        }
    }

    /**
     * Measures and judges.
     *
     * @param waitingWriters how many writers wait for a transaction's write lock
     * @param unansweredProposal the number of the first proposal that the leader has not answered; 0 for none
     */
    public void tick(int waitingWriters, long unansweredProposal) {
        ticks++;
        peers.tick(nowMillis());
        progress.tick(nowMillis(), unansweredProposal);
        judge();
        boolean writesWait = raft.role() == Role.LEADER
                && raft.appliedIndex() == appliedIndex
                && (raft.lastIndex() > appliedIndex || waitingWriters > 0);
        appliedIndex = raft.appliedIndex();
        writesWaitMillis = writesWait ? writesWaitMillis + config.tickMillis() : 0;
        if (writesWaitMillis > patience.hungMillis() && peers.needsHungDisks()) {
            raft.stepDown("followers' disk-stall"); // clients then get the errors of a lost majority
        }
        standstillMillis = standstill() == null ? 0 : standstillMillis + config.tickMillis();
        leaderlessMillis = raft.leaderId() == 0 ? leaderlessMillis + config.tickMillis() : 0;
        if (ticks % config.heartbeatTicks() == 0) {
            report();
            leastAppliedElsewhere = peers.leastApplied();
            appliedByLeader = peers.appliedByLeader();
        }
    }

    /** Returns how far the last of the other members has applied the log, as far as is known. Thread-safe. */
    public long leastAppliedElsewhere() {
        return leastAppliedElsewhere;
    }

    /** Returns how far another node that leads has applied the log; 0 if that is not known. Thread-safe. */
    public long appliedByLeader() {
        return appliedByLeader;
    }

    private long nowMillis() {
        return ticks * config.tickMillis();
    }

    private void report() {
        for (long peer : raft.otherMembers()) {
            effects.send(peer, progress.report(peer, verdict.fault(), proposals.arrivedUpTo(peer, raft.term())));
        }
    }

    private void judge() {
        Fault before = verdict.fault();
        verdict = HealthRule.judge(faults(), raft.role(), peers.voters());
        if (verdict.fault() != before) {
            logChange(verdict.fault());
            report();
            nextTransferMillis = 0;
            transfers = 0;
        }
        raft.preferSuccessors(verdict.successors());
        if (verdict.handover() == Handover.STEP_DOWN) {
            raft.stepDown(
                    verdict.fault() == Fault.LOG_STALLED
                            ? "disk-stall"
                            : verdict.fault().label());
        } else if (verdict.handover() == Handover.TRANSFER && nowMillis() >= nextTransferMillis) {
            transfer();
        }
    }

    private Set<Fault> faults() {
        Set<Fault> faults = progress.faults();
        if (quarantine.get() != null) {
            faults.add(Fault.QUARANTINE);
        }
        if (isBlocked()) {
            faults.add(Fault.BLOCKED);
        }
        if (diskShortage != null) {
            faults.add(Fault.LOW_DISK_SPACE);
        }
        if (clocks.isOutvoted()) {
            faults.add(Fault.WRONG_CLOCK);
        }
        return faults;
    }

    /** Tries the successors in turn, as one may refuse before it has reported its fault. */
    private void transfer() {
        long successor =
                verdict.successors().get(transfers % verdict.successors().size());
        if (transfers++ == 0) {
            log.warn(
                    "node {} hands the leadership to node {}: {}",
                    config.nodeId(),
                    NodeId.ofRaftId(successor),
                    Objects.requireNonNullElse(whatIsMissing(), verdict.fault().description()));
        }
        // Writes wait during an attempt, so a leader that still takes them tries less often.
        boolean takesWrites = !refusesWrites() && !verdict.fault().isStalled();
        nextTransferMillis = nowMillis()
                + (takesWrites ? patience.forgetMillis() : TRANSFER_ELECTION_TIMEOUTS * patience.electionMillis());
        raft.transferLeadership(successor);
    }

    /** The other faults are logged where they are found. */
    private void logChange(Fault now) {
        if ((now.isStalled() || now.isSlow()) && logged.add(now)) {
            log.warn("node {} is unhealthy: {}", config.nodeId(), impediment());
        } else if (now.keepsUp() && !logged.isEmpty()) {
            logged.clear();
            log.info("node {} keeps up with the others again", config.nodeId());
        }
    }

    private @Nullable String stuckCall() {
        return blocker != null && blocker.stuck() ? blocker.description() : null;
    }

    private @Nullable String whatIsMissing() {
        return stuckReason != null ? stuckReason : diskShortage != null ? diskShortage : stuckCall();
    }

    private boolean isBlocked() {
        return waitsForDisk || stuckReason != null || stuckCall() != null;
    }

    /** Whether clients should use another node. */
    public boolean mustNotServe() {
        return !verdict.ready();
    }

    /** Whether this node must leave the next election to others. */
    public boolean mustNotCampaign() {
        return switch (verdict.candidacy()) {
            case FREE -> false;
            case LAST_RESORT -> leaderlessMillis < patience.leaderlessMillis();
            case NEVER -> true;
        };
    }

    /**
     * Returns why this node applies no entries, and so would not see the outcome of a write. Null if it does apply
     * them, and always on a leader, which refuses the write instead.
     */
    public @Nullable String standstill() {
        if (raft.role() == Role.LEADER) {
            return null;
        }
        if (isBlocked()) {
            return whatIsMissing();
        }
        return isStalled() ? impediment() : null;
    }

    /** Whether this node has stalled, so that nobody can tell whether it will go on. */
    public boolean isStalled() {
        return verdict.fault().isStalled();
    }

    /** Whether the {@link #standstill} has lasted so long that waiting requests should be refused. */
    public boolean isLongStandstill() {
        return standstillMillis > STANDSTILL_TIMEOUT_MILLIS;
    }

    /** Whether this node takes no writes as a leader: its disk is full, it is stuck, or its data is wrong. */
    public boolean refusesWrites() {
        return whatIsMissing() != null || verdict.fault() == Fault.QUARANTINE;
    }

    /** Whether a leader refuses this write. One that is merely low on disk space takes those that free some. */
    public boolean refuses(byte[] command) {
        return refusesWrites() && !(takesOnlyDeletions() && effects.onlyDeletes(command));
    }

    public boolean takesOnlyDeletions() {
        return diskShortage != null && !isBlocked() && verdict.fault() != Fault.QUARANTINE;
    }

    /** A node that would take no writes doesn't take over from a leader. */
    public boolean ignores(Message message) {
        return message instanceof Message.TimeoutNow && refusesWrites();
    }

    public ReplicaStatus.Condition condition() {
        return new ReplicaStatus.Condition(
                verdict.fault(), peers.faults(), clocks.offsetMillis(), appliedByLeader > raft.appliedIndex());
    }

    /** Describes what keeps this node from doing all of its work, or returns null if nothing does. */
    public @Nullable String impediment() {
        String quarantined = quarantine.get();
        String shortage = whatIsMissing();
        Fault fault = verdict.fault();
        if (quarantined != null) {
            return "in quarantine: " + quarantined;
        } else if (shortage != null) {
            return shortage;
        } else if (fault.isSlow() && effects.isReplacingFile()) {
            return "its database file is being replaced, by a vacuum or a snapshot";
        } else if (progress.diskSilentMillis() > patience.electionMillis()) {
            return "the disk has not responded for " + progress.diskSilentMillis() + " ms";
        } else if (fault.isStalled() || fault.isSlow()) {
            return fault.description() + "; " + advice(fault);
        } else if (blocker != null) {
            return blocker.description();
        }
        return writesWaitMillis > patience.stalledMillis()
                ? "writes have been waiting for " + writesWaitMillis / 1000 + " s for " + awaitedByWrites()
                : null;
    }

    private String advice(Fault fault) {
        return switch (fault) {
            case SEND_STALLED -> "check the network of node " + config.nodeId() + " and its MTU";
            case FORWARD_STALLED ->
                "check the network between node " + config.nodeId() + " and the leader, and its MTU";
            case RECEIVE_STALLED, RECEIVE_SLOW ->
                "unless it is catching up, check the network of node " + config.nodeId() + " and its MTU";
            case APPLY_STALLED, APPLY_SLOW ->
                "unless it is catching up, check the disk and the load of node " + config.nodeId();
            default -> "check the disk and the load of node " + config.nodeId();
        };
    }

    private String awaitedByWrites() {
        if (raft.commitIndex() > appliedIndex) {
            return "the database";
        }
        return raft.lastIndex() > appliedIndex ? "a majority to store them" : "a transaction that holds the write lock";
    }
}
