package io.lightraft.node.health;

import io.lightraft.common.ContentDigest;
import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.ContentHashes;
import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.state.StateHashes;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.ConfState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds nodes whose state differs from that of the others. All nodes tell each other a hash of their state as of the same
 * index, and each node judges itself:
 *
 * <pre>
 *   the Comparison proves another hash          this node is wrong, and goes into quarantine
 *   it proves this node's hash                  an alarm, until the others are rebuilt
 *   it proves nothing                           a dispute: an alarm, until an operator trusts one node
 * </pre>
 *
 * Nodes with another release of SQLite or another processor may compute different results without being wrong. They
 * don't count for a majority against this node, so a difference from them is only an alarm. Nor do nodes that have
 * dropped a write which this one has applied.
 *
 * <p>There are two hashes. The running hash of what the writes did is cheap, and the leader asks for it every second. The
 * hash of all content is computed when an operator asks for it, when the rules or the engines change, and by the
 * {@link ComparisonSchedule}. Owned by the raft loop; has no clock.
 */
public final class DivergenceDetector {

    private static final int MAX_NAMED_PARTS = 10;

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

    /** An operator's request that waits for the content hashes. */
    private record PendingComparison(
            List<Long> missing, CompletableFuture<ContentHashes> future, LoopDeadline deadline) {}

    private final long self;
    private final HowTo howTo;
    private final Supplier<ConfState> membership;
    private final StateHashes hashes;
    private final Quarantine quarantine;
    private final Consumer<Frame> broadcast;
    private final StateRecord record;
    private final DamageResponse damage;
    private final MemberEngines engines;

    /** The latest comparisons, oldest first. */
    private final Map<Subject, Comparison> comparisons = new LinkedHashMap<>();

    /** The requests that wait for content hashes, by index. */
    private final Map<Long, PendingComparison> waiting = new HashMap<>();

    /** The alarms about each kind of hash. Null again once a hash of that kind is equal on all nodes. */
    private @Nullable String contentAlarm;

    private @Nullable String runningAlarm;

    /** The {@link StateRecord#generation} that this node's reports are about. */
    private int generation;

    /** Whether something has happened that calls for a comparison, and this node has not hashed its content since. */
    private boolean hasDoubt;

    /** The last comparison of content that this node took part in, until all connected members have. */
    private @Nullable Subject unfinished;

    /** The index of the last round, on the leader. */
    private long roundIndex;

    private int skippedRounds;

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
            Consumer<Frame> broadcast,
            HowTo howTo) {
        this.howTo = howTo;
        this.self = self;
        this.membership = membership;
        this.hashes = hashes;
        this.quarantine = quarantine;
        this.broadcast = broadcast;
        engines = new MemberEngines(self, hashes.engine(), quarantine);
        record = quarantine.record();
        generation = record.generation();
        damage = new DamageResponse(self, hashes.damage(), quarantine, howTo);
        damage.update(membership.get().voters());
        contentAlarm = record.dispute.get().orElse(null);
        quarantine.alarm(contentAlarm);
        hasDoubt = contentAlarm != null || record.witness() == Frame.Witness.COPY;
    }

    /** Acts on what the state machine has found, and on a comparison that waits only for nodes that are down. */
    public void tick(LongPredicate isConnected) {
        damage.update(membership.get().voters());
        hasDoubt |=
                hashes.damage().takeSuspicion() && membership.get().members().size() > 1;
        Comparison comparison = comparisons.get(unfinished);
        if (unfinished != null && comparison != null && comparison.hasReportsOf(isConnected)) {
            judge(unfinished, true);
            unfinished = null;
        }
    }

    /** Tells the others if this node is damaged. Call it every second: without a leader, nobody asks. */
    public void announceDamage(long appliedIndex) {
        if (record.witness() == Frame.Witness.DAMAGED) {
            announceRunningHash(appliedIndex);
        }
    }

    /** Whether a comparison of all content could confirm this node's state, or explain a sign of damage. */
    public boolean wantsComparison(LongPredicate isConnected) {
        boolean mayBeConfirmed = record.witness() == Frame.Witness.COPY
                && record.dispute.get().isEmpty()
                && membership.get().voters().stream().allMatch(id -> id == self || isConnected.test(id));
        return quarantine.reason() == null && (hasDoubt || mayBeConfirmed);
    }

    /**
     * Has every node rebuilt whose content at an index differs from that of the node which an operator has chosen.
     *
     * @throws ReplicaException.Rejected if the others could not be rebuilt from that node
     */
    public void trust(long chosen, long index) {
        String node = "node " + NodeId.ofRaftId(chosen);
        Comparison comparison = comparisons.get(new Subject(true, index));
        Frame.Hash report = comparison == null ? null : comparison.reportOf(chosen);
        if (!membership.get().voters().contains(chosen)) {
            throw new ReplicaException.Rejected(
                    node + " is not a voter, so it can't rebuild the others. Nothing was done.");
        } else if (comparison == null || report == null) {
            throw new ReplicaException.Rejected(
                    node
                            + " has not reported its content in time. Nothing was done; start it, or retry with a longer timeout.");
        } else if (report.witness() == Frame.Witness.DAMAGED
                || !comparison
                        .proven(other -> other.engine().equals(report.engine()))
                        .orElse(report.hash())
                        .equals(report.hash())) {
            throw new ReplicaException.Rejected(
                    node + " is damaged, or differs from a majority of independent nodes. It can't be trusted.");
        }
        Frame.Trusted choice = new Frame.Trusted(index, report.hash(), report.dropped());
        broadcast.accept(choice);
        received(choice);
    }

    public void received(Frame.Trusted choice) {
        Comparison comparison = comparisons.get(new Subject(true, choice.index()));
        Frame.Hash own = comparison == null ? null : comparison.reportOf(self);
        if (own == null) {
            return;
        }
        hashes.damage().dismissDifferingRows();
        // With equal content, the running hashes would still differ for good, and no majority would end that.
        boolean hasDroppedOthers =
                choice.dropped().isPresent() && !choice.dropped().equals(own.dropped());
        if (!own.hash().equals(choice.hash()) || hasDroppedOthers) {
            String why = "the state differs from that of the node which an operator trusts, as of index "
                    + choice.index() + ".";
            record.dispute.set(Optional.of(why)); // so that the file is kept, in case the choice was wrong
            quarantine.enter(why);
        }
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
        if (!frame.content()) { // a content hash may be an old one, sent again
            damage.reported(from, frame.witness());
        }
        add(from, frame);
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
    public void content(long index, ContentDigest digest) {
        lastContentIndex = index;
        hasDoubt = false;
        unfinished = new Subject(true, index);
        announce(unfinished, digest);
    }

    /**
     * Returns this node's latest content hashes, oldest first, to be sent again after a stream broke. Unlike the running
     * hash, they have no next round. The peer may wait for any of them, as other members go on comparing meanwhile.
     */
    public List<Frame.Hash> latestContentHashes() {
        List<Frame.Hash> own = new ArrayList<>();
        comparisons.forEach((subject, comparison) -> {
            Frame.Hash report = comparison.reportOf(self);
            if (subject.content() && report != null) {
                own.add(report);
            }
        });
        return own;
    }

    /**
     * Completes the future when all members but the missing ones have sent their content hash, or at the deadline with
     * the hashes received so far.
     */
    public void awaitContent(
            long index, List<Long> missing, CompletableFuture<ContentHashes> future, LoopDeadline deadline) {
        waiting.put(index, new PendingComparison(missing, future, deadline));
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
        generation = record.generation();
        hasDoubt = record.witness() != Frame.Witness.INDEPENDENT;
        record.damage.set(Optional.empty());
        if (quarantine.reason() != null) {
            hashes.damage().dismissDifferingRows(); // this node was the wrong one, so the leader's rows were right
        }
        quarantine.lift();
    }

    /**
     * Sends the running hash at this index to all members. Returns false if there is none, such as before the index is
     * applied.
     */
    private boolean announceRunningHash(long index) {
        String hash = hashes.runningHash(index);
        if (hash != null) {
            announce(new Subject(false, index), ContentDigest.of(hash));
        }
        return hash != null;
    }

    private void announce(Subject subject, ContentDigest digest) {
        Frame.Hash report = new Frame.Hash(
                subject.content(),
                subject.index(),
                digest.hash(),
                hashes.engine(),
                record.witness(),
                digest.parts(),
                hashes.droppedWrites(subject.index()));
        broadcast.accept(report);
        add(self, report);
    }

    private void add(long from, Frame.Hash report) {
        Subject subject = new Subject(report.content(), report.index());
        engines.reported(from, report.engine(), membership.get().members());
        if (!subject.content() && !comparisons.containsKey(subject)) {
            // A new round has begun, so no more answers are expected to the last one.
            judge(lastRunningHash, true);
            lastRunningHash = subject;
        }
        boolean isNews = comparisons
                .computeIfAbsent(subject, any -> new Comparison(membership))
                .add(from, report);
        if (subject.content() && !isNews) {
            return; // sent again; judging it could bring back an old alarm, or end a newer one
        }
        List<Subject> ofKind = comparisons.keySet().stream()
                .filter(other -> other.content() == subject.content())
                .toList();
        if (ofKind.size() > MAX_COMPARISONS) {
            // An old content hash may arrive last, as it is sent again.
            comparisons.remove(
                    subject.content()
                            ? Collections.min(ofKind, Comparator.comparingLong(Subject::index))
                            : ofKind.get(0));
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
        Frame.Hash own = comparison == null ? null : comparison.reportOf(self);
        if (comparison == null || own == null) {
            return;
        }
        if (subject.content() && comparison.accepted().equals(Optional.of(own.hash()))) {
            record.confirm(generation);
            record.dispute.set(Optional.empty());
        }
        if (comparison.isEqual()) {
            if (comparison.isComplete()) {
                setAlarm(subject, null);
            }
            return;
        }
        Optional<String> proven = comparison.proven(report -> report.engine().equals(own.engine()));
        if (proven.isPresent() && !proven.get().equals(own.hash())) {
            quarantine.enter(name(subject, comparison) + " differs from that of a majority of the nodes, as of index "
                    + subject.index() + " (this node " + own.hash() + ", majority " + proven.get() + ").");
        } else if (proven.isPresent()) {
            setAlarm(
                    subject,
                    difference(subject, comparison, own)
                            + ", which agrees with the majority. A node that differs is rebuilt from the leader's data.");
        } else if (last || comparison.isComplete()) {
            dispute(subject, comparison, own);
        }
    }

    private void dispute(Subject subject, Comparison comparison, Frame.Hash own) {
        List<Long> copies = comparison.nodesWith(report -> report.witness() == Frame.Witness.COPY);
        List<Long> droppers = comparison.nodesWith(comparison::mayLackWrites);
        String text = difference(subject, comparison, own) + ". There is no majority to decide which is correct"
                + notCounted("unconfirmed copies", copies)
                + notCounted("nodes that may have dropped a write which another has applied", droppers);
        if (subject.content()) {
            text += ", so no node is rebuilt. Read the data on each node, then choose the right one with "
                    + howTo.trust() + ".";
            record.dispute.set(Optional.of(text));
        } else {
            text += "; run " + howTo.verify()
                    + (droppers.isEmpty() ? "." : ", then choose the right node with " + howTo.trust() + ".");
            hasDoubt |= runningAlarm == null && contentAlarm == null; // only the content can name the table
        }
        setAlarm(subject, text);
    }

    private static String notCounted(String who, List<Long> ids) {
        return ids.isEmpty() ? "" : " (" + who + " don't count: " + NodeId.namesOfRaftIds(ids) + ")";
    }

    private static String difference(Subject subject, Comparison comparison, Frame.Hash own) {
        List<String> others = comparison.nodesWith(report -> !report.hash().equals(own.hash())).stream()
                .map(id -> "node " + NodeId.ofRaftId(id))
                .toList();
        return name(subject, comparison) + " differs between the nodes as of index " + subject.index() + ": "
                + String.join(", ", others) + (others.size() == 1 ? " has" : " have")
                + " a different hash from this node";
    }

    private static String name(Subject subject, Comparison comparison) {
        List<String> parts = comparison.differences();
        if (parts.isEmpty()) {
            return subject.content() ? "the content" : "the hash of write results";
        }
        return parts.stream()
                .limit(MAX_NAMED_PARTS)
                .collect(Collectors.joining(
                        ", ", "the content (", parts.size() > MAX_NAMED_PARTS ? ", and more)" : ")"));
    }

    /** Shows the alarm about the content if there is one, because it says more. */
    private void setAlarm(Subject subject, @Nullable String text) {
        if (subject.content()) {
            contentAlarm = text;
        } else {
            runningAlarm = text;
        }
        quarantine.alarm(contentAlarm != null ? contentAlarm : runningAlarm);
    }

    private void completeIfAllAnswered(long index) {
        Comparison comparison = comparisons.get(new Subject(true, index));
        PendingComparison pending = waiting.get(index);
        if (comparison != null
                && pending != null
                && comparison.hasReportsOf(id -> !pending.missing().contains(id))) {
            if (!comparison.isComplete()) {
                judge(new Subject(true, index), true);
            }
            waiting.remove(index);
            pending.future().complete(result(index));
        }
    }

    private ContentHashes result(long index) {
        return comparisons
                .getOrDefault(new Subject(true, index), new Comparison(membership))
                .result(index);
    }
}
