package io.lightraft.node.poison;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.health.NodeHealth;
import io.lightraft.node.health.PeerContacts;
import io.lightraft.node.poison.StuckEntry.Remedy;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.Frame.Fate;
import io.lightraft.node.transport.frame.FrameSender;
import io.lightraft.raft.Raft;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Agrees with the other members on what to do with an entry that this node can't apply:
 *
 * <pre>
 *   somebody has applied it     this node gets a copy of that node's state ({@code Healing})
 *   all have given it up        each applies it as a write that failed, and goes on
 *   somebody is missing         an operator may give it up on that member's behalf
 * </pre>
 *
 * Owned by the raft loop, except for {@link #standstill}.
 */
public final class PoisonEntry {

    public interface Effects extends FrameSender {

        /**
         * Has the apply worker resume, starting with the entry at which it is stuck.
         *
         * @param failed the index of an entry to apply as a failed write; 0 for none
         * @param round the sequence number of this call; later calls of {@link #onStuck} must carry it
         */
        default void applyAgain(long failed, int round) {}

        /**
         * Has this node promise never to apply an entry. If it can, {@link #onStuck} is called.
         *
         * @param reason why the entry can't be applied here, if that is known
         * @param ordered whether an operator has asked for this
         */
        default void giveUp(long index, String reason, boolean ordered) {}
    }

    private static final Logger log = LoggerFactory.getLogger(PoisonEntry.class);
    private static final int REPORT_INTERVAL_MILLIS = 1_000;
    private static final int RETRY_MILLIS = 1_000;

    /**
     * The delay before a second attempt, which may end this process. It gives the others time to start and to report
     * what they know.
     */
    private static final int LISTEN_MILLIS = 5_000;

    /** How long a stuck node waits for another one to lead, before it campaigns itself. */
    private static final int PATIENT_ELECTION_TIMEOUTS = 3;

    private record Question(long from, Frame.EntryFate report) {}

    private final Raft raft;
    private final FateReports reports;
    private final StandstillNotice notice;
    private final Supplier<@Nullable String> quarantine;
    private final Effects effects;
    private final int tickMillis;
    private final int patientTicks;

    private @Nullable StuckEntry stuckEntry;

    /** The members that an operator has declared missing; null until an operator has given up the entry. */
    private @Nullable Set<Long> missing;

    /** Whether the apply worker is retrying the entry, and has not answered yet. */
    private boolean retrying;

    /** Whether the apply worker was asked to give the entry up, and has not answered yet. */
    private boolean promising;

    private int round;

    /** The operators' requests that wait for this node to get past the entry. */
    private final List<CompletableFuture<Void>> ordered = new ArrayList<>();

    /**
     * The reports on an entry ahead of this node that it has answered lately. Its answer looks like a report, so two
     * such nodes would otherwise answer each other without end.
     */
    private final Set<Question> answered = new HashSet<>();

    private int ticksToForget;
    private long lastFailed;
    private @Nullable Set<Long> missingThen;
    private int ticksToReport;
    private int ticksToRetry;
    private long leaderlessTicks;

    /**
     * Creates the handler of one node.
     *
     * @param quarantine why this node's state is wrong; null when it is not
     */
    public PoisonEntry(
            Raft raft,
            PeerContacts contacts,
            NodeHealth health,
            Supplier<@Nullable String> quarantine,
            Effects effects,
            int tickMillis,
            int electionTimeoutTicks) {
        this.raft = raft;
        reports = new FateReports(contacts, tickMillis);
        notice = new StandstillNotice(health);
        this.quarantine = quarantine;
        this.effects = effects;
        this.tickMillis = tickMillis;
        patientTicks = PATIENT_ELECTION_TIMEOUTS * electionTimeoutTicks;
    }

    /** Explains in full sentences why this node takes no SQL, or returns null if it is not stuck. Thread-safe. */
    public @Nullable String standstill() {
        return notice.text();
    }

    /** Returns the index of the entry at which this node is stuck, or 0 if it is not stuck. */
    public long index() {
        return stuckEntry == null ? 0 : stuckEntry.index();
    }

    /** Called when the apply worker is stuck at an entry. The worker drops all entries until it is told to resume. */
    public void onStuck(StuckEntry newStuck) {
        if (newStuck.remedy() == Remedy.GIVEN_UP_AHEAD) {
            raft.otherMembers().forEach(peer -> sendFate(peer, newStuck.index(), Fate.GIVEN_UP, null));
            return;
        }
        if (newStuck.round() != round) {
            return; // stale: the worker was told to resume since
        }
        if (newStuck.index() != index()) {
            reports.clear();
            missing = null;
        }
        stuckEntry = newStuck;
        retrying = false;
        raft.applyAgain();
        raft.pauseApplying(true);
        ticksToReport = 0;
        ticksToRetry = (raft.otherMembers().isEmpty() ? RETRY_MILLIS : LISTEN_MILLIS) / tickMillis;
        promising = false;
        describe();
    }

    public void tick() {
        leaderlessTicks = raft.leaderId() == 0 ? leaderlessTicks + 1 : 0;
        if (--ticksToForget <= 0) {
            ticksToForget = REPORT_INTERVAL_MILLIS / 2 / tickMillis;
            answered.clear();
        }
        StuckEntry now = stuckEntry;
        if (now == null) {
            return;
        }
        reports.tick();
        if (--ticksToReport <= 0) {
            ticksToReport = REPORT_INTERVAL_MILLIS / tickMillis;
            raft.otherMembers()
                    .forEach(peer -> sendFate(peer, now.index(), isGivenUp() ? Fate.GIVEN_UP : Fate.STUCK, missing));
            describe();
        }
        if (retrying) {
            return;
        }
        if (now.remedy() == Remedy.TRIES_AGAIN) {
            ticksToRetry--;
            if (doAllFail() || (!isMember() && reports.hasAnyApplied())) {
                giveUp(false);
            } else if (ticksToRetry <= 0 && isMember()) {
                applyAgain(0);
            }
        } else if (isGivenUp() && membersNotGivenUp().isEmpty()) {
            log.warn("All members agreed to skip log entry {}; it is recorded as a failed write", index());
            lastFailed = index();
            missingThen = missing;
            applyAgain(lastFailed);
        }
    }

    /** Whether the apply worker drops all entries, so that none may be handed out. */
    public boolean pausesApplying() {
        return stuckEntry != null && !retrying;
    }

    public void received(long from, Frame.EntryFate report) {
        boolean asks = report.fate() == Fate.STUCK || report.fate() == Fate.GIVEN_UP;
        if (raft.appliedIndex() >= report.index()) {
            if (asks && quarantine.get() == null) {
                boolean failed = report.index() == lastFailed;
                sendFate(from, report.index(), failed ? Fate.FAILED : Fate.APPLIED, failed ? missingThen : null);
            }
        } else if (report.index() == index()) {
            reports.add(from, report.fate());
            if (report.ordered()) {
                acceptOperatorSkip(report.missing());
            }
            describe();
        } else if (stuckEntry == null && asks && !isBlank() && (report.ordered() || isLeaderlessTooLong())) {
            answerAhead(from, report);
        }
    }

    private void answerAhead(long from, Frame.EntryFate report) {
        if (!answered.add(new Question(from, report))) {
            return;
        }
        // Answer even if this node can't promise anything, so that an operator need not declare it missing.
        sendFate(from, report.index(), Fate.STUCK, null);
        if (report.fate() == Fate.GIVEN_UP) {
            effects.giveUp(report.index(), "", report.ordered());
        }
    }

    /** Whether this node has no data. It may have applied the entry before its disk was emptied, and would not know. */
    private boolean isBlank() {
        return raft.appliedIndex() == 0;
    }

    /**
     * Whether there has been no leader for so long that this node won't reach the entry. The stuck nodes may know of a
     * later membership change, and must not be elected before they have applied it.
     */
    private boolean isLeaderlessTooLong() {
        return leaderlessTicks > 2L * patientTicks;
    }

    /**
     * Gives up the entry on an operator's order, also on behalf of missing members. Writes that only those members have
     * acknowledged are lost.
     *
     * @param absent the raft ids of the missing members
     * @param done completes when this node has got past the entry. Fails with {@link ReplicaException.Rejected} when
     *     this node is not stuck at that entry, or waits for other members than those
     */
    public void skipByOperator(long index, Collection<Long> absent, CompletableFuture<Void> done) {
        String objection = objection(index, absent);
        if (objection != null) {
            done.completeExceptionally(new ReplicaException.Rejected(objection + " Nothing was done."));
            return;
        }
        log.warn("Skipping log entry {} at an operator's request; nodes declared missing: {}", index, names(absent));
        order(absent, done);
    }

    /** Gives up the entry at which this node is stuck, on an operator's order that has been checked. */
    void order(Collection<Long> absent, CompletableFuture<Void> done) {
        ordered.add(done);
        acceptOperatorSkip(absent);
    }

    /** Returns the index of the last entry that all members gave up; 0 for none. */
    long lastFailed() {
        return lastFailed;
    }

    private @Nullable String objection(long index, Collection<Long> absent) {
        if (index != index()) {
            return stuckEntry == null
                    ? "nothing to skip: this node is not stuck, and is not applying that entry."
                    : "this node is stuck at the entry at index " + index() + ", not " + index + ".";
        }
        Set<Long> unnamed = reports.unheardOf(raft.otherMembers());
        unnamed.removeAll(absent);
        List<Long> present = absent.stream()
                .filter(id -> id == raft.id() || reports.isPresent(id))
                .toList();
        if (!present.isEmpty()) {
            return names(present) + " is reachable, so it can't be declared missing.";
        } else if (reports.hasAnyApplied()) {
            return "another node has applied the entry, and this node will get a copy of its data.";
        }
        return unnamed.isEmpty()
                ? null
                : names(unnamed)
                        + " did not report whether it applied the entry. Start it. If it is permanently lost,"
                        + " add it to \"missing\" in the request; writes that only it has acknowledged are then lost.";
    }

    /** Fails the operators' waiting requests, because the node stops. */
    public void stop(String reason) {
        ordered.forEach(done -> done.completeExceptionally(new ReplicaException.Stopped(reason + ".")));
        ordered.clear();
    }

    private void acceptOperatorSkip(Collection<Long> absent) {
        if (missing == null) {
            missing = new TreeSet<>();
        }
        missing.addAll(absent);
        if (!isGivenUp() && !retrying) {
            giveUp(true);
        }
        ticksToReport = 0;
    }

    private void giveUp(boolean isOrdered) {
        StuckEntry now = stuckEntry;
        if (now != null && (!promising || isOrdered)) {
            promising = true;
            effects.giveUp(now.index(), now.reason(), isOrdered);
        }
    }

    /**
     * Whether every member has failed at the entry. Then no single node is to blame, and one attempt each is enough.
     */
    private boolean doAllFail() {
        List<Long> others = raft.otherMembers();
        return !others.isEmpty() && others.stream().allMatch(reports::hasFailed);
    }

    /**
     * The members don't wait for a removed node's report, so it never retries. It gives up and takes a copy: a member
     * that has got past the entry may have skipped it.
     */
    private boolean isMember() {
        return raft.confState().isMember(raft.id());
    }

    /** Returns the member to ask for a copy of its state, because it has applied the entry; 0 if there is none. */
    public long donor() {
        if (stuckEntry == null || stuckEntry.remedy() == Remedy.TRIES_AGAIN) {
            return 0;
        }
        long leader = raft.leaderId();
        return reports.hasApplied(leader) ? leader : reports.connectedWithEntry();
    }

    /** Resumes applying, after this node's state was replaced by another node's. */
    public void stateReplaced() {
        if (stuckEntry != null) {
            applyAgain(0);
            endStandstill();
        }
    }

    /** Ends the standstill once the stuck entry is applied. */
    public void applied(long index) {
        if (stuckEntry != null && index >= stuckEntry.index()) {
            endStandstill();
        }
    }

    private void applyAgain(long failed) {
        retrying = true;
        effects.applyAgain(failed, ++round);
        raft.pauseApplying(quarantine.get() != null);
    }

    private void endStandstill() {
        stuckEntry = null;
        ordered.forEach(done -> done.complete(null));
        ordered.clear();
        describe();
    }

    private boolean isGivenUp() {
        return stuckEntry != null && stuckEntry.remedy() == Remedy.GIVEN_UP;
    }

    /** Returns the other members that have not given the entry up yet, except those declared missing. */
    private Set<Long> membersNotGivenUp() {
        return raft.otherMembers().stream()
                .filter(id -> !reports.hasGivenUp(id))
                .filter(id -> missing == null || !missing.contains(id))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void sendFate(long peer, long index, Fate fate, @Nullable Set<Long> absent) {
        List<Long> named = absent == null ? List.of() : List.copyOf(absent);
        effects.send(peer, new Frame.EntryFate(index, fate, absent != null, named));
    }

    private void describe() {
        StuckEntry now = stuckEntry;
        if (now == null) {
            notice.withdraw();
        } else {
            Set<Long> awaited = membersNotGivenUp();
            notice.show(now, donor(), awaited, reports.unheardOf(awaited));
        }
    }

    private static String names(Collection<Long> ids) {
        return ids.isEmpty() ? "none" : NodeId.namesOfRaftIds(ids);
    }
}
