package io.lightraft.backup.save;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks one node at a time to make a copy of the database, and waits for its report. Prefers followers, because a copy
 * would slow down writes on the leader. Used by the backup thread only, except where noted.
 */
final class CopyDispatcher {

    /** If a node doesn't report for this long, another node is asked. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The longest that a copy may take. After that it is assumed to hang. */
    private static final Duration MAX_DURATION = Duration.ofDays(1);

    /** Which node is working on which order. */
    record Assignment(CopyOrder order, NodeId nodeId) {}

    private final NodeId self;
    private final Map<NodeId, CopyReport> reports = new ConcurrentHashMap<>();
    private volatile @Nullable Assignment assignment;
    /** What another leader has reported last. */
    private volatile @Nullable Assignment inherited;

    private Pause longest = Pause.NONE;
    private Pause silence = Pause.NONE;
    private int attempts;

    CopyDispatcher(NodeId self) {
        this.self = self;
    }

    /** Returns the node's current order, or null if it has none. Thread-safe. */
    @Nullable
    CopyOrder orderFor(NodeId nodeId) {
        Assignment now = assignment;
        return now != null && now.nodeId().equals(nodeId) ? now.order() : null;
    }

    /** Notes what another node has answered just now. Thread-safe. */
    void receive(NodeId nodeId, CopyReport report) {
        reports.put(nodeId, report);
    }

    /**
     * Returns what the node that was asked has reported since the last call, or null. A report counts once: it is a sign
     * of life, and a node that has died must not seem to repeat it.
     */
    @Nullable
    CopyReport takeReport() {
        return reports.remove(node());
    }

    boolean isWaiting() {
        return assignment != null;
    }

    void assign(CopyOrder order, ReplicaStatus status, Instant now) {
        List<NodeId> nodes = nodes(status);
        waitFor(new Assignment(order, nodes.get(attempts % nodes.size())), now);
    }

    private void waitFor(Assignment next, Instant now) {
        assignment = next;
        longest = new Pause(now, MAX_DURATION);
        silence = new Pause(now, TIMEOUT);
    }

    /** Returns the current order and its node, or null if there is none. Thread-safe. */
    @Nullable
    Assignment assignment() {
        return assignment;
    }

    /** Notes the {@link #assignment} of the leader, in case this node succeeds it. Thread-safe. */
    void inherit(@Nullable Assignment ofLeader) {
        inherited = ofLeader;
    }

    /** Forgets the current order. Waits for the previous leader's instead if that can still serve, as it may take hours. */
    void beginWith(String folder, ReplicaStatus status, Instant now) {
        Assignment earlier = inherited;
        inherited = null;
        forget();
        if (earlier != null
                && earlier.order().folder().equals(folder)
                && nodes(status).contains(earlier.nodeId())) {
            waitFor(earlier, now);
        }
    }

    private List<NodeId> nodes(ReplicaStatus status) {
        Stream<NodeId> others = status.members().stream()
                .filter(member -> !member.member().nodeId().equals(self) && Boolean.TRUE.equals(member.reachable()))
                .sorted(Comparator.comparing(CopyDispatcher::matchIndex).reversed())
                .map(member -> member.member().nodeId());
        return Stream.concat(others, Stream.of(self)).toList();
    }

    private static long matchIndex(MemberStatus member) {
        Long matchIndex = member.matchIndex();
        return matchIndex == null ? 0 : matchIndex;
    }

    /**
     * Checks whether the current order has ended.
     *
     * @param report a new report of the node that was asked, or null if there is none
     * @return the final report once the order has succeeded or failed, otherwise null
     */
    @Nullable
    CopyReport checkReport(@Nullable CopyReport report, Instant now) {
        Assignment waiting = assignment;
        if (waiting == null) {
            return null;
        }
        CopyReport its = report != null && report.order() == waiting.order().number() ? report : null;
        if (its != null || report != null && report.underWay()) { // it may still be busy for the previous leader
            silence = new Pause(now, TIMEOUT);
        }
        CopyReport done = its == null || its.underWay() ? null : its;
        boolean hangs = longest.isOver(now);
        if (done == null && !hangs && !silence.isOver(now)) {
            return null;
        }
        CopyReport end = done != null
                ? done
                : CopyReport.begun(waiting.order())
                        .failed("node " + waiting.nodeId() + " was asked for a database copy, but "
                                + (hangs ? "has not finished it after a day" : "does not respond"));
        attempts = end.failure() == null && end.doubt() == null ? 0 : attempts + 1;
        assignment = null;
        return end;
    }

    /** Returns the node that has the current order, or this node if there is no order. */
    NodeId node() {
        Assignment now = assignment;
        return now == null ? self : now.nodeId();
    }

    void forget() {
        assignment = null;
    }
}
