package io.lightraft.node.health;

import io.lightraft.node.api.Fault;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Role;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Measures whether this node keeps up. Each {@link Stage} of an entry has its own reference:
 *
 * <pre>
 *   stage     is done when                       compared with
 *   receive   this node knows it is committed    the commit index that the others report
 *   log       it is on this node's disk          the majority that committed it
 *   apply     it is in this node's database      the applied index that the others report
 *   send      a majority has this leader's entry this node's own disk, while those of the others are idle
 *   forward   the leader has a proposal          the leader's reports, which still arrive
 * </pre>
 */
final class OwnProgress {

    private final Raft raft;
    private final PeerProgress peers;
    private final Patience patience;
    private final NodeHealth.Effects workers;

    private final Stage receive = new Stage();
    private final Stage log = new Stage();
    private final Stage apply = new Stage();
    private final Stage send = new Stage();
    private final Stage forward = new Stage();
    private final Slowness slowReceive;
    private final Slowness slowLog;
    private final Slowness slowApply;

    private long nowMillis;
    private long storedIndex;
    private long term;
    private long termStartMillis;

    /**
     * The applied index, or more if this node has reached an entry that the others haven't finished. Each node forms its
     * own batches, so quick entries may wait for a long one here and not elsewhere.
     */
    private long executedIndex;

    /** How many responses the storage worker owes this node. Responses to peers go out directly. */
    private long missingAnswers;

    private long silentSinceMillis;

    /** Whether the disk has long been silent while another has finished. With a node down, nothing else shows it. */
    private boolean isDiskHung;

    /** Only a leader sends, so this fault has to outlast the leadership: until another leader commits something. */
    private long sendFaultEndMillis;

    private long sendFaultCommitIndex;

    OwnProgress(Raft raft, PeerProgress peers, Patience patience, int tickMillis, NodeHealth.Effects workers) {
        this.raft = raft;
        this.peers = peers;
        this.patience = patience;
        this.workers = workers;
        slowReceive = new Slowness(receive, patience, tickMillis);
        slowLog = new Slowness(log, patience, tickMillis);
        slowApply = new Slowness(apply, patience, tickMillis);
        storedIndex = raft.lastIndex();
    }

    void handedOut(Message.StorageAppend append) {
        if (missingAnswers == 0) {
            silentSinceMillis = nowMillis;
        }
        if (!append.entries().isEmpty()) {
            storedIndex = Math.min(storedIndex, append.entries().get(0).index() - 1);
        }
        for (Message response : append.responses()) {
            missingAnswers += response.to() == raft.id() ? 1 : 0;
        }
    }

    void answered(Message response) {
        missingAnswers--;
        silentSinceMillis = nowMillis;
        if (response instanceof Message.StorageAppendResponse stored) {
            storedIndex = Math.max(stored.index(), stored.snapshot().metadata().index());
        }
    }

    void tick(long millis, long unansweredProposal) {
        nowMillis = millis;
        long committed = raft.commitIndex();
        long othersCommitted = peers.reachedByMost(Frame.Progress::commit);
        long othersApplied = peers.reachedByMost(Frame.Progress::applied);
        receive.observe(millis, othersCommitted, othersCommitted, committed);
        log.observe(millis, raft.lastIndex(), Math.max(committed, othersCommitted), storedIndex);
        OptionalLong running = workers.runningIndex();
        boolean hasCaughtUp = running.isPresent() && running.getAsLong() > othersApplied;
        executedIndex = Math.max(executedIndex, hasCaughtUp ? running.getAsLong() - 1 : raft.appliedIndex());
        apply.observe(millis, Math.min(committed, storedIndex), othersApplied, executedIndex);
        isDiskHung = diskSilentMillis() > patience.hungMillis() && (isDiskHung || peers.hasAnyStoredAll());
        observeSending();
        if (peers.leaderLacks(unansweredProposal) && raft.term() == term) {
            forward.observe(millis, unansweredProposal, unansweredProposal, unansweredProposal - 1);
        } else {
            forward.clear();
        }
        if (raft.term() != term) {
            term = raft.term();
            termStartMillis = millis;
        }

        if (missingAnswers > 0 || workers.isReceivingFrom(raft.leaderId())) {
            receive.excusePause();
        }
        if (workers.isReplacingFile()) {
            List.of(receive, log, apply).forEach(Stage::excusePause);
        } else {
            slowLog.chargeIfLate();
        }
        // Under full load a follower may trail a little, and a leader's entries may wait for its transactions.
        if ((raft.role() == Role.LEADER || slowApply.isOftenLate()) && running.isPresent()) {
            slowApply.chargeIfLate();
        }
        slowReceive.tick();
        slowLog.tick();
        slowApply.tick();
    }

    private void observeSending() {
        if (raft.role() == Role.LEADER && peers.isMajorityIdle()) {
            send.observe(nowMillis, raft.lastIndex(), storedIndex, raft.replicatedIndex());
        } else {
            send.clear();
        }
        // One follower that can't forward may be at fault itself. Early in a term, they mean the previous leader.
        boolean isBlamed = raft.role() == Role.LEADER
                && raft.term() == term
                && nowMillis - termStartMillis > patience.stalledMillis()
                && peers.majorityReports(Fault.FORWARD_STALLED);
        if (isBlamed || send.stalledMillis() > patience.stalledMillis()) {
            sendFaultEndMillis = nowMillis + patience.forgetMillis();
            sendFaultCommitIndex = raft.commitIndex();
        } else if (raft.role() == Role.LEADER || raft.commitIndex() > sendFaultCommitIndex) {
            sendFaultEndMillis = 0;
        }
    }

    Set<Fault> faults() {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        if (isDiskHung || log.stalledMillis() > patience.electionMillis()) {
            faults.add(Fault.LOG_STALLED);
        }
        if (apply.stalledMillis() > patience.stalledMillis()) {
            faults.add(Fault.APPLY_STALLED);
        }
        if (receive.stalledMillis() > patience.stalledMillis()) {
            faults.add(Fault.RECEIVE_STALLED);
        }
        if (nowMillis < sendFaultEndMillis) {
            faults.add(Fault.SEND_STALLED);
        }
        if (forward.stalledMillis() > patience.stalledMillis()) {
            faults.add(Fault.FORWARD_STALLED);
        }
        if (slowLog.isSlow()) {
            faults.add(Fault.LOG_SLOW);
        }
        if (slowApply.isSlow()) {
            faults.add(Fault.APPLY_SLOW);
        }
        if (slowReceive.isSlow()) {
            faults.add(Fault.RECEIVE_SLOW);
        }
        return faults;
    }

    /** How long the disk has owed an answer, whatever the other disks do. */
    long diskSilentMillis() {
        return missingAnswers > 0 ? nowMillis - silentSinceMillis : 0;
    }

    Frame.Progress report(long peer, Fault fault, long arrivedProposals) {
        return new Frame.Progress(
                raft.commitIndex(),
                raft.appliedIndex(),
                arrivedProposals,
                workers.isReceivingFrom(peer),
                missingAnswers > 0,
                fault.label());
    }
}
