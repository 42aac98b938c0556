package io.lightraft.node.health;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Fault;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.PeerStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the other nodes have recently reported of their progress. */
final class PeerProgress {

    private static final Logger log = LoggerFactory.getLogger(NodeHealth.class);

    private record Report(Frame.Progress progress, Fault fault, long atMillis) {}

    private final Raft raft;
    private final PeerContacts contacts;
    private final Patience patience;
    private final Map<Long, Report> reports = new TreeMap<>();
    private final Map<Long, Long> heardMillis = new HashMap<>();
    private final Map<Long, Long> probationEndMillis = new HashMap<>();

    /** Unlike a report, this is kept while a node is absent. */
    private final Map<Long, Long> lastApplied = new HashMap<>();

    private long nowMillis;

    PeerProgress(Raft raft, PeerContacts contacts, Patience patience) {
        this.raft = raft;
        this.contacts = contacts;
        this.patience = patience;
    }

    void tick(long millis) {
        nowMillis = millis;
        reports.values().removeIf(report -> millis - report.atMillis() > patience.hiccupMillis());
        probationEndMillis.values().removeIf(end -> end < millis);
    }

    void heard(long peer) {
        heardMillis.put(peer, nowMillis);
    }

    void received(long peer, Frame.Progress progress) {
        lastApplied.put(peer, progress.applied());
        Fault fault = Fault.ofLabel(progress.fault());
        Report before = reports.put(peer, new Report(progress, fault, nowMillis));
        if (fault.isSlow() && peer == raft.leaderId()) {
            probationEndMillis.put(peer, nowMillis + patience.probationMillis());
        }
        // The peer's own log may be on the disk that hangs.
        if ((fault.isStalled() || fault.isSlow())
                && (before == null || before.fault().keepsUp())) {
            log.warn("node {} is unhealthy: {}", NodeId.ofRaftId(peer), fault.description());
        }
    }

    /** Returns the index that most of the other healthy voters have reached; 0 if none of them reports. */
    long reachedByMost(ToLongFunction<Frame.Progress> position) {
        List<Long> indexes = new ArrayList<>();
        reports.forEach((id, report) -> {
            if (report.fault().keepsUp() && raft.confState().voters().contains(id)) {
                indexes.add(position.applyAsLong(report.progress()));
            }
        });
        indexes.sort(null);
        return indexes.isEmpty() ? 0 : indexes.get((indexes.size() - 1) / 2);
    }

    /** Whether the leader reports that it has not received this node's proposal with that number. */
    boolean leaderLacks(long proposal) {
        Report report = reports.get(raft.leaderId());
        return report != null
                && report.progress().proposals() < proposal
                && !report.progress().receiving();
    }

    boolean majorityReports(Fault fault) {
        int count = 0;
        for (long id : raft.confState().voters()) {
            Report report = reports.get(id);
            count += report != null && report.fault() == fault ? 1 : 0;
        }
        return count > raft.confState().voters().size() / 2;
    }

    /** Whether the disk of another voter has stored all that it was given. */
    boolean hasAnyStoredAll() {
        return raft.confState().voters().stream()
                .map(reports::get)
                .anyMatch(report -> report != null && !report.progress().storing());
    }

    /** On a leader, whether it has its majority only with voters whose disks hang. */
    boolean needsHungDisks() {
        List<HealthRule.Voter> others = voters();
        long storing = others.stream()
                .filter(other -> other.fault() != Fault.LOG_STALLED)
                .count();
        return storing < others.size()
                && storing + 1 <= raft.confState().voters().size() / 2;
    }

    /** Returns the least index that another member was last known to have applied; 0 for one that never reported. */
    long leastApplied() {
        long least = Long.MAX_VALUE;
        for (long id : raft.otherMembers()) {
            least = Math.min(least, lastApplied.getOrDefault(id, 0L));
        }
        return least;
    }

    /** Returns how far the leader has applied the log; 0 if this node leads, or has no recent report. */
    long appliedByLeader() {
        Report report = reports.get(raft.leaderId());
        return report == null ? 0 : report.progress().applied();
    }

    boolean hasAnyApplied(long index) {
        return reports.values().stream().anyMatch(report -> report.progress().applied() >= index);
    }

    /** Whether a majority without this node answers it, and is neither receiving nor storing entries. */
    boolean isMajorityIdle() {
        int idle = 0;
        for (long id : raft.confState().voters()) {
            Report report = reports.get(id);
            if (answers(id)
                    && (report == null
                            || !(report.progress().storing()
                                    || report.progress().receiving()))) {
                idle++;
            }
        }
        return idle > raft.confState().voters().size() / 2;
    }

    /** On a leader, returns the other voters that answer it. */
    List<HealthRule.Voter> voters() {
        List<HealthRule.Voter> voters = new ArrayList<>();
        raft.peers().forEach((id, status) -> {
            if (answers(id) && raft.confState().voters().contains(id)) {
                voters.add(voter(id, status));
            }
        });
        return voters;
    }

    private HealthRule.Voter voter(long id, PeerStatus status) {
        Report report = reports.get(id);
        return new HealthRule.Voter(
                id,
                report == null ? Fault.NONE : report.fault(),
                report == null ? 0 : report.progress().applied(),
                status.matchIndex(),
                probationEndMillis.containsKey(id));
    }

    private boolean answers(long id) {
        Long heard = heardMillis.get(id);
        return heard != null && nowMillis - heard <= patience.electionMillis() && !contacts.isDead(id);
    }

    /** Returns the faults of the peers that report one. */
    Map<NodeId, Fault> faults() {
        Map<NodeId, Fault> faults = new HashMap<>();
        reports.forEach((id, report) -> {
            if (report.fault() != Fault.NONE) {
                faults.put(NodeId.ofRaftId(id), report.fault());
            }
        });
        return faults;
    }
}
