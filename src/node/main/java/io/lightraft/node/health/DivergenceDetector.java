package io.lightraft.node.health;

import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.ContentHashes;
import io.lightraft.node.api.ContentHashes.OfNode;
import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.state.StateHashes;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.ConfState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds nodes whose state differs from that of the others. All nodes tell each other a hash of their state as of the same
 * index, and each node judges itself:
 *
 * <pre>
 *   a majority of the voters has another hash   this node is wrong, and goes into quarantine
 *   any other difference                        an alarm
 * </pre>
 *
 * Nodes with another release of SQLite or another processor may compute different results without being wrong. They
 * don't count for a majority against this node, so a difference from them is only an alarm.
 *
 * <p>There are two hashes. The running hash of what the writes did is cheap, and the leader asks for it every second. The
 * hash of all content is computed when an operator asks for it, when the rules or the engines change, and by the
 * {@link ComparisonSchedule}. Owned by the raft loop; has no clock.
 */
public final class DivergenceDetector {

    /** How many comparisons of each kind may be under way: a node may take minutes to hash its content. */
    private static final int MAX_COMPARISONS = 32;

    /** An idle cluster repeats its last round after this many, because a member may have restarted with another engine. */
    private static final int MAX_SKIPPED_ROUNDS = 4;

    /**
     * What is compared: one kind of hash at one index.
     *
     * @param content true for the hash of all content, false for the running hash
     */
    private record Subject(boolean content, long index) {}

    private record Report(String hash, String engine) {}

    /** An operator's request that waits for the content hashes. */
    private record PendingComparison(CompletableFuture<ContentHashes> future, LoopDeadline deadline) {}

    /** The hashes of one subject, by the raft id of the node that sent them. */
    private final class Comparison {

        private final Map<Long, Report> reports = new TreeMap<>();

        boolean isComplete() {
            return reports.keySet().containsAll(membership.get().members());
        }

        boolean isEqual() {
            return reports.values().stream().map(Report::hash).distinct().count() <= 1;
        }

        /**
         * Returns the hash that a majority of the voters has, or null if there is none. Only {@code counted} reports
         * count.
         */
        @Nullable
        String majority(Predicate<Report> counted) {
            List<Long> voters = membership.get().voters();
            Map<String, Long> counts = voters.stream()
                    .map(reports::get)
                    .filter(report -> report != null && counted.test(report))
                    .collect(Collectors.groupingBy(Report::hash, Collectors.counting()));
            return counts.entrySet().stream()
                    .filter(entry -> entry.getValue() > voters.size() / 2)
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(null);
        }
    }

    private final long self;
    private final HowTo howTo;
    private final Supplier<ConfState> membership;
    private final StateHashes hashes;
    private final Quarantine quarantine;
    private final Consumer<Frame.Hash> broadcast;
    private final MemberEngines engines;

    /** The latest comparisons, oldest first. */
    private final Map<Subject, Comparison> comparisons = new LinkedHashMap<>();

    /** The requests that wait for content hashes, by index. */
    private final Map<Long, PendingComparison> waiting = new HashMap<>();

    /** The subject of the last alarm. Null again once a hash of the same kind is equal on all nodes. */
    private @Nullable Subject alarm;

    /** The index of the last round, on the leader. */
    private long roundIndex;

    private int skippedRounds;
    private boolean healed;
    private long lastContentIndex;

    /** On a follower: the leader has asked for the hash at this index, which is not applied here yet; 0 for none. */
    private long requestedIndex;

    private Subject lastRunningHash = new Subject(false, 0);

    /**
     * Creates the detector of one node.
     *
     * @param broadcast sends a frame to all other members
     */
    public DivergenceDetector(
            long self,
            Supplier<ConfState> membership,
            StateHashes hashes,
            Quarantine quarantine,
            Consumer<Frame.Hash> broadcast,
            HowTo howTo) {
        this.howTo = howTo;
        this.self = self;
        this.membership = membership;
        this.hashes = hashes;
        this.quarantine = quarantine;
        this.broadcast = broadcast;
        engines = new MemberEngines(self, hashes.engine(), quarantine);
    }

    /** Lists the members' distinct engines. Returns null while a connected member has not reported its own. */
    public @Nullable String engines(LongPredicate isConnected) {
        return engines.list(membership.get().members(), isConnected);
    }

    /** The index as of which this node last hashed its content; 0 if it has not since it started. */
    public long lastContentIndex() {
        return lastContentIndex;
    }

    /**
     * Starts a comparison of the running hash, unless all nodes were already equal at this index. The leader calls it
     * every second.
     */
    public void openRound(long appliedIndex) {
        Comparison last = comparisons.get(new Subject(false, appliedIndex));
        boolean settled = appliedIndex == roundIndex && last != null && last.isComplete() && last.isEqual();
        if (!settled || ++skippedRounds > MAX_SKIPPED_ROUNDS) {
            skippedRounds = 0;
            roundIndex = appliedIndex;
            announceRunningHash(appliedIndex);
        }
    }

    public void received(long from, Frame.Hash frame, boolean fromLeader) {
        add(from, new Subject(frame.content(), frame.index()), new Report(frame.hash(), frame.engine()));
        if (fromLeader && !frame.content() && !announceRunningHash(frame.index())) {
            requestedIndex = frame.index();
        }
    }

    /** Sends the hash that the leader has asked for, once its index is applied here. */
    public void applied(long index) {
        if (requestedIndex != 0 && requestedIndex <= index) {
            announceRunningHash(requestedIndex);
            requestedIndex = 0;
        }
    }

    /** Sends this node's content hash to the others, and compares it with theirs. */
    public void content(long index, String hash) {
        lastContentIndex = index;
        announce(new Subject(true, index), hash);
    }

    /**
     * Returns this node's latest content hashes, oldest first, to be sent again after a stream broke. Unlike the running
     * hash, they have no next round. There is one for each member, as each may be waiting for a comparison of its own.
     */
    public List<Frame.Hash> latestContentHashes() {
        List<Frame.Hash> own = new ArrayList<>();
        comparisons.forEach((subject, comparison) -> {
            Report report = comparison.reports.get(self);
            if (subject.content() && report != null) {
                own.add(new Frame.Hash(true, subject.index(), report.hash(), report.engine()));
            }
        });
        return own.subList(Math.max(0, own.size() - membership.get().members().size()), own.size());
    }

    /**
     * Completes the future when all members have sent their content hash, or at the deadline with the hashes received
     * so far.
     */
    public void awaitContent(long index, CompletableFuture<ContentHashes> future, LoopDeadline deadline) {
        waiting.put(index, new PendingComparison(future, deadline));
        completeIfAllAnswered(index);
    }

    public void expire(long nowMillis) {
        waiting.entrySet().removeIf(entry -> {
            boolean late = entry.getValue().deadline().hasPassedAt(nowMillis);
            if (late) {
                judge(new Subject(true, entry.getKey()), true);
                entry.getValue().future().complete(result(entry.getKey()));
            }
            return late;
        });
    }

    public void stop(String reason) {
        waiting.values().forEach(one -> one.future().completeExceptionally(new ReplicaException.Stopped(reason + ".")));
        waiting.clear();
    }

    /** Drops all comparisons and lifts the quarantine, after the state was replaced by another node's. */
    public void stateReplaced() {
        comparisons.clear();
        healed |= quarantine.reason() != null;
        quarantine.lift();
    }

    /** Whether this node has left quarantine since the last call. */
    public boolean takeHealed() {
        boolean was = healed;
        healed = false;
        return was;
    }

    /**
     * Sends the running hash at this index to all members. Returns false if there is none, such as before the index is
     * applied.
     */
    private boolean announceRunningHash(long index) {
        String hash = hashes.runningHash(index);
        if (hash != null) {
            announce(new Subject(false, index), hash);
        }
        return hash != null;
    }

    private void announce(Subject subject, String hash) {
        broadcast.accept(new Frame.Hash(subject.content(), subject.index(), hash, hashes.engine()));
        add(self, subject, new Report(hash, hashes.engine()));
    }

    private void add(long from, Subject subject, Report report) {
        engines.reported(from, report.engine(), membership.get().members());
        if (!subject.content() && !comparisons.containsKey(subject)) {
            // A new round has begun, so no more answers are expected to the last one.
            judge(lastRunningHash, true);
            lastRunningHash = subject;
        }
        Report earlier = comparisons
                .computeIfAbsent(subject, any -> new Comparison())
                .reports
                .put(from, report);
        if (subject.content() && report.equals(earlier)) {
            return; // sent again; judging it could bring back an old alarm, or end a newer one
        }
        List<Subject> ofKind = comparisons.keySet().stream()
                .filter(other -> other.content() == subject.content())
                .toList();
        if (ofKind.size() > MAX_COMPARISONS) {
            comparisons.remove(ofKind.get(0));
        }
        judge(subject, false);
        if (subject.content()) {
            completeIfAllAnswered(subject.index());
        }
    }

    /**
     * Compares the reports on a subject, and enters quarantine or raises an alarm if they differ.
     *
     * @param last whether no more reports are expected; a difference is then an alarm even without a majority
     */
    private void judge(Subject subject, boolean last) {
        Comparison comparison = comparisons.get(subject);
        Report own = comparison == null ? null : comparison.reports.get(self);
        if (comparison == null || own == null) {
            return;
        }
        if (comparison.isEqual()) {
            if (alarm != null && alarm.content() == subject.content() && comparison.isComplete()) {
                alarm = null;
                quarantine.alarm(null);
            }
            return;
        }
        String what = subject.content() ? "the content" : "the hash of write results";
        String majority = comparison.majority(report -> report.engine().equals(own.engine()));
        if (majority != null && !majority.equals(own.hash())) {
            quarantine.enter(what + " differs from that of a majority of the nodes, as of index " + subject.index()
                    + " (this node " + own.hash() + ", majority " + majority + ").");
        } else if (majority != null || last || comparison.isComplete()) {
            List<String> others = comparison.reports.entrySet().stream()
                    .filter(entry -> !entry.getValue().hash().equals(own.hash()))
                    .map(entry -> "node " + NodeId.ofRaftId(entry.getKey()))
                    .toList();
            alarm = subject;
            quarantine.alarm(what + " differs between the nodes as of index " + subject.index() + ": "
                    + String.join(", ", others) + (others.size() == 1 ? " has" : " have")
                    + " a different hash from this node"
                    + (majority != null
                            ? ", which agrees with the majority. A node that differs is rebuilt from"
                                    + " the leader's data."
                            : ". There is no majority to decide which is correct; run " + howTo.verify() + "."));
        }
    }

    private void completeIfAllAnswered(long index) {
        Comparison comparison = comparisons.get(new Subject(true, index));
        if (comparison != null && comparison.isComplete() && waiting.containsKey(index)) {
            Objects.requireNonNull(waiting.remove(index)).future().complete(result(index));
        }
    }

    private ContentHashes result(long index) {
        Comparison comparison = comparisons.getOrDefault(new Subject(true, index), new Comparison());
        String majority = comparison.majority(any -> true);
        List<OfNode> nodes = new ArrayList<>();
        for (long id : membership.get().members()) {
            Report report = comparison.reports.get(id);
            nodes.add(new OfNode(
                    NodeId.ofRaftId(id),
                    report == null ? null : report.hash(),
                    report == null || majority == null ? null : (Boolean) majority.equals(report.hash())));
        }
        Boolean equal = comparison.isEqual() ? (comparison.isComplete() ? Boolean.TRUE : null) : Boolean.FALSE;
        return new ContentHashes(index, equal, nodes);
    }
}
