package io.lightraft.node;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.state.LeaseSettings;
import io.lightraft.node.api.state.RulesVersions;
import io.lightraft.node.api.state.StateHashes;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.health.ClockSkewDetector;
import io.lightraft.node.health.ComparisonSchedule;
import io.lightraft.node.health.DivergenceDetector;
import io.lightraft.node.health.Healing;
import io.lightraft.node.health.NodeHealth;
import io.lightraft.node.health.PeerContacts;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.health.Starvation;
import io.lightraft.node.lease.ClockReading;
import io.lightraft.node.lease.ReadLeases;
import io.lightraft.node.membership.BlankNodeAdmission;
import io.lightraft.node.membership.CaughtUpMembers;
import io.lightraft.node.membership.ClusterBootstrap;
import io.lightraft.node.membership.FileComparison;
import io.lightraft.node.membership.Members;
import io.lightraft.node.membership.MembershipChanges;
import io.lightraft.node.membership.PeerStreams;
import io.lightraft.node.membership.RemovedNodes;
import io.lightraft.node.poison.PoisonEntry;
import io.lightraft.node.poison.RunawayEntry;
import io.lightraft.node.proposal.AppliedEntry;
import io.lightraft.node.proposal.CommandAppender;
import io.lightraft.node.proposal.ProposalFlow;
import io.lightraft.node.read.LinearizableReads;
import io.lightraft.node.read.Readiness;
import io.lightraft.node.snapshot.FollowerCatchUp;
import io.lightraft.node.snapshot.SnapshotArrivals;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftListener;
import io.lightraft.raft.api.Role;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.log.LogStorage;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One replica without its threads: the consensus core, plus this node's proposals, its intake as a leader, and its
 * reads. It is deterministic: time, randomness and the wall clock are passed in. All methods are called on the raft
 * loop; events first, then {@link #turn}.
 */
public final class ReplicaCore<R> {

    private static final int RESEND_TICKS = 10;
    private static final int EXPIRE_TICKS = 2;
    private static final int COMPARE_INTERVAL_MILLIS = 1000;

    private static final int OWN_COMMAND_TIMEOUT_MILLIS = 10_000;

    /** How long one address of a member is tried before the other one, in election timeouts. */
    private static final int ADDRESS_ELECTION_TIMEOUTS = 5;

    private final ReplicaConfig config;
    private final Effects effects;
    final Raft raft;
    final ProposalFlow<R> proposals;
    final LinearizableReads reads;
    final ReadLeases leases;
    final PeerContacts contacts = new PeerContacts();
    final Members members;
    private final PeerStreams streams;
    private final FileComparison fileComparison;
    final RemovedNodes removed;
    final StatusView view;
    final CaughtUpMembers caughtUp;
    final MembershipChanges membership;
    final LeadershipTransfer transfer;
    final ClusterBootstrap bootstrap;
    final BlankNodeAdmission blankNodes;
    final DivergenceDetector divergence;
    final NodeHealth health;
    private final Starvation starvation;
    final PoisonEntry poison;
    final RunawayEntry runaway;
    final Healing healing;
    final SnapshotArrivals arrivals;
    final FollowerCatchUp catchUp;
    private final Readiness readiness;
    final ClockSkewDetector clocks;
    private final RulesUpgrade upgrade;
    final RulesGate gate;
    private final ComparisonSchedule comparisons;
    final LeaderFailover failover;
    private final ReadyDispatcher output;
    private final LongSupplier wallClockMillis;
    final FrameDispatcher<R> frames = new FrameDispatcher<>(this);

    private long nowMillis;
    private long nowWallMillis;
    private long tickCount;
    /** Read by any thread. */
    volatile Leadership leadership = Leadership.UNKNOWN;
    /** Read by any thread. It is set before any other node hears of it. */
    volatile long commitIndex;
    /** Read by any thread. */
    volatile boolean isLearner;

    private long knownTerm;
    private long knownLeader;
    private long leaderChanges;
    private long snapshotsInstalled;
    private @Nullable Runnable idleCallback;

    ReplicaCore(
            ReplicaConfig config,
            UUID incarnation,
            LogStorage log,
            StateMachine.AppliedPosition state,
            RulesVersions rules,
            LeaseSettings leaseSettings,
            StateHashes hashes,
            Quarantine quarantine,
            long leastIndexToVote,
            Effects effects,
            RaftListener listener,
            LongSupplier wallClockMillis) {
        this.config = config;
        this.effects = effects;
        this.wallClockMillis = wallClockMillis;
        StateMachine.AppliedPosition applied = ClusterBootstrap.isBlank(log.lastIndex(), state)
                ? new StateMachine.AppliedPosition(0, 0, ConfState.EMPTY)
                : state;
        SplittableRandom random =
                new SplittableRandom(incarnation.getMostSignificantBits() ^ incarnation.getLeastSignificantBits());
        this.raft = new Raft(CoreSettings.of(config, applied, random.nextLong()), log, listener);
        this.members = new Members(config.members(), applied.members(), config.howTo());
        this.bootstrap =
                new ClusterBootstrap(raft, config, incarnation, log.initialHardState(), leastIndexToVote, effects);
        this.blankNodes = new BlankNodeAdmission(raft, effects, this::isReady);
        this.removed = new RemovedNodes(raft, bootstrap::leastIndexToVote, effects);
        this.clocks = new ClockSkewDetector(raft, effects);
        this.health = new NodeHealth(raft, config, quarantine::reason, contacts, clocks, effects);
        this.starvation = new Starvation(config, effects);
        this.view = new StatusView(
                config,
                raft,
                members,
                removed,
                contacts,
                rules,
                bootstrap::situation,
                bootstrap::briefSituation,
                health::standstill);
        this.leases = new ReadLeases(raft, leaseSettings, incarnation, hasAlwaysBeenAlone(config, applied), effects);
        this.caughtUp =
                new CaughtUpMembers(raft, contacts::isConnected, health::faultOf, config.electionTimeoutTicks());
        this.membership = new MembershipChanges(raft, members, caughtUp, this::isReady, leases::letRunOut);
        this.transfer = new LeadershipTransfer(raft, contacts::isConnected, () -> leases.letRunOut(raft.id()), config);
        this.divergence = new DivergenceDetector(
                config.raftId(), raft::confState, hashes, quarantine, this::sendToOthers, config.howTo());
        this.poison = new PoisonEntry(
                raft,
                contacts,
                health,
                quarantine::reason,
                effects,
                config.tickMillis(),
                config.electionTimeoutTicks());
        this.runaway = new RunawayEntry(raft, contacts, health, poison, effects, config.tickMillis());
        this.healing = new Healing(
                raft,
                quarantine::reason,
                this::wantedForPoisonEntry,
                poison::pausesApplying,
                effects,
                config.tickMillis());
        this.arrivals = new SnapshotArrivals(raft, healing::isReplacing);
        this.catchUp = new FollowerCatchUp(raft, config, effects);
        this.proposals = new ProposalFlow<>(
                incarnation,
                raft,
                applied.index(),
                effects,
                new CommandAppender(raft, health, clocks::clusterMillis, random),
                view::whyNoAnswer);
        this.upgrade = new RulesUpgrade(rules, config.upgrades(), raft, contacts, divergence, this::proposeOwn);
        this.gate = new RulesGate(rules, applied.index(), view::whyNoAnswer);
        this.comparisons = new ComparisonSchedule(
                config.verifyIntervalMillis(),
                quarantine.record(),
                () -> nowWallMillis,
                divergence::lastContentIndex,
                () -> proposeOwn(hashes.contentCommand()));
        this.reads = new LinearizableReads(
                incarnation,
                2 * config.heartbeatTicks(),
                applied.index(),
                raft::readIndex,
                leases::readIndex,
                view::whyNoAnswer);
        this.readiness = new Readiness(
                (long) config.electionTimeoutTicks() * config.tickMillis(),
                proof -> reads.awaitWithoutLease(proof, LoopDeadline.NEVER));
        this.output = new ReadyDispatcher(reads, leases, health, catchUp, effects);

        this.failover = new LeaderFailover(raft, contacts, config.heartbeatTicks());
        int addressTicks = ADDRESS_ELECTION_TIMEOUTS * config.electionTimeoutTicks();
        this.streams = new PeerStreams(
                members, effects, this::unreachable, id -> id == raft.id() || contacts.isConnected(id), addressTicks);
        this.fileComparison = new FileComparison(members, config.raftId(), addressTicks);
        raft.holdBack(!bootstrap.mayVote());
    }

    /** A node that is alone now may have had other members a moment ago, unless it has no data or no port for them. */
    private static boolean hasAlwaysBeenAlone(ReplicaConfig config, StateMachine.AppliedPosition applied) {
        boolean isBlank = applied.index() == 0;
        return config.members().size() == 1 && (isBlank || config.isStandalone());
    }

    private CompletableFuture<R> proposeOwn(byte[] command) {
        CompletableFuture<R> applied = new CompletableFuture<>();
        proposals.propose(command, true, applied, OWN_COMMAND_TIMEOUT_MILLIS, /* applyMillis= */ 0);
        return applied;
    }

    long nowMillis() {
        return nowMillis;
    }

    /** Returns the deadline of a request that starts now. */
    LoopDeadline deadline(Duration timeout) {
        return LoopDeadline.after(nowMillis, timeout.toMillis());
    }

    /** Proposes a command, unless this node was removed. See {@link ProposalFlow#propose}. */
    void propose(
            byte[] command, boolean repeatable, CompletableFuture<R> future, long timeoutMillis, long applyMillis) {
        if (!refuses(future)) {
            proposals.propose(command, repeatable, future, timeoutMillis, applyMillis);
        }
    }

    /** Completes the future with the applied index, as soon as a local read is linearizable. */
    void readIndex(CompletableFuture<Long> future, LoopDeadline deadline) {
        if (!refuses(future)) {
            reads.await(future, deadline);
        }
    }

    /** Fails the future and returns true if this node was removed, because it would never get an answer. */
    boolean refuses(CompletableFuture<?> future) {
        return removed.wasRemovedAtLastTick()
                && future.completeExceptionally(new ReplicaException.NoLeader("this node was removed from the cluster."
                        + " Nothing was done; connect to one that is a member, or read with level none."));
    }

    /** Handles an acknowledgement from the storage worker. */
    void stored(Message response) {
        health.answered(response);
        raft.step(response);
        if (response instanceof Message.StorageAppendResponse stored
                && !stored.snapshot().isEmpty()) {
            snapshotsInstalled += ClusterBootstrap.isBeginning(stored.snapshot().metadata()) ? 0 : 1;
            forgetFormerState();
            reads.applied(stored.snapshot().metadata().index());
            bootstrap.stored(stored.snapshot().metadata());
        }
    }

    private Healing.@Nullable CopyRequest wantedForPoisonEntry() {
        return poison.donor() == 0 ? null : new Healing.CopyRequest(poison.donor(), poison.index());
    }

    /** Called when {@link Effects#replaceState} has finished. */
    void stateReplaced() {
        snapshotsInstalled++;
        forgetFormerState();
        healing.replaced();
    }

    private void forgetFormerState() {
        proposals.snapshotInstalled();
        divergence.stateReplaced();
        comparisons.stateReplaced();
        poison.stateReplaced();
    }

    void applied(List<AppliedEntry<R>> entries, List<Message> responses) {
        responses.forEach(raft::step);
        for (AppliedEntry<R> entry : entries) {
            if (entry.header() != null) {
                clocks.applied(entry.header().clockMillis());
            }
            proposals.applied(entry);
            reads.applied(entry.index());
            divergence.applied(entry.index());
            membership.applied(entry.index(), entry.term());
            blankNodes.applied(entry.index(), entry.term());
            poison.applied(entry.index());
        }
    }

    /** Applies a membership change that the apply worker has reached. */
    ApplyWorker.MembershipAfterChange applyConfChange(ConfChange change) {
        ConfState after = raft.applyConfChange(change);
        members.changed(change, after);
        streams.update();
        return new ApplyWorker.MembershipAfterChange(after, members.list());
    }

    /** Adopts the members of a snapshot that has replaced the state. */
    void membersReplaced(List<Member> replicated) {
        members.replaced(replicated);
        streams.update();
    }

    void unreachable(long peer) {
        contacts.lost(peer);
        bootstrap.lost(peer);
        raft.reportUnreachable(peer);
        if (peer == raft.leaderId()) {
            readiness.leaderChanged(true); // requests to the leader may get lost, even if its heartbeats arrive
        }
    }

    void connected(long peer) {
        contacts.connected(peer);
        clocks.connected(peer);
        divergence.latestContentHashes().forEach(hash -> effects.send(peer, hash));
        if (peer == raft.leaderId()) {
            proposals.resend();
            reads.askAnew();
        }
    }

    /** Called when a peer's process seems to have ended. */
    void presumedDead(long peer) {
        contacts.died(peer);
        bootstrap.lost(peer);
        failover.died(peer);
    }

    /** Ends a turn of the loop: runs at most one tick, then does all the work that results from the events. */
    void turn(long now, boolean tick) {
        now(now);
        if (tick) {
            tick();
        }
        arrivals.deliverIfIdle();
        noteLeader();
        gate.update(raft.appliedIndex(), nowMillis);
        transfer.proceed(nowMillis);
        healing.replaceStateIfReady();
        boolean isBatchDue = tick || proposals.hasBatch();
        // Hold proposals back while a snapshot may still come or nothing is applied: their outcome would not be seen.
        if (readiness.wasEverProven() && health.standstill() == null && isBatchDue) {
            proposals.flush();
        }
        reads.flush();
        leases.turn();
        isLearner = raft.isLearner();
        if (raft.hasReady()) {
            commitIndex = raft.commitIndex();
            output.handOut(raft.ready());
            noteLeader();
        } else {
            leases.publish(List.of());
        }
        if (idleCallback != null && proposals.isIdle() && reads.isIdle()) {
            idleCallback.run();
            idleCallback = null;
        }
    }

    /** Sets the current time for the events that follow. */
    public void now(long millis) {
        long wallMillis = wallClockMillis.getAsLong();
        if (nowMillis != 0) {
            // While a machine sleeps, only its wall clock advances. If the clock was merely set, the node is briefly
            // not ready.
            readiness.passed(Math.max(millis - nowMillis, wallMillis - nowWallMillis), millis);
        }
        nowWallMillis = wallMillis;
        nowMillis = millis;
        proposals.now(millis);
        clocks.now(millis, wallMillis);
        leases.now(new ClockReading(millis, wallMillis));
    }

    /** Runs the callback once no request waits for an answer from this replica. */
    void whenIdle(Runnable callback) {
        idleCallback = callback;
    }

    void stop(String reason) {
        proposals.stop(reason);
        reads.stop(reason);
        gate.stop(reason);
        divergence.stop(reason);
        membership.stop(reason);
        transfer.stop(reason);
        runaway.stop(reason);
    }

    /** Returns how long ago this node last heard from a leader, or null if it never has. */
    @Nullable
    Duration leaderContactAge() {
        Long doubted = readiness.doubtedSinceMillis();
        if (doubted != null) {
            return Duration.ofMillis(nowMillis - doubted);
        }
        return raft.role() == Role.LEADER ? Duration.ZERO : contacts.leaderContactAge(nowMillis);
    }

    ReplicaStatus status() {
        return view.status(
                isReady() && gate.isOpen() && !health.mustNotServe(),
                health.impediment(),
                clocks.differences(),
                health.condition(),
                new ReplicaStatus.Counts(leaderChanges, snapshotsInstalled, proposals.waitingWriters()));
    }

    private boolean isReady() {
        return readiness.isProven();
    }

    private void tick() {
        tickCount++;
        divergence.tick(contacts::isConnected);
        clocks.tick();
        health.tick(proposals.waitingWriters(), proposals.lowestUnanswered());
        streams.tick();
        removed.tick();
        fileComparison.tick();
        runaway.tick();
        poison.tick();
        raft.holdBack(health.mustNotCampaign() || removed.mayNotCampaign() || !bootstrap.mayVote());
        healing.tick();
        bootstrap.tick();
        blankNodes.tick();
        catchUp.tick();
        allowForStarvation();
        raft.tick();
        reads.tick();
        membership.tick(nowMillis, tickCount % RESEND_TICKS == 0);
        if (tickCount % RESEND_TICKS == 0) {
            proposals.resendIfStuck();
        }
        if (tickCount % EXPIRE_TICKS == 0) {
            proposals.expire(effects.activity());
            reads.expire(nowMillis);
            if (health.isLongStandstill()) {
                proposals.refuseWaiting();
                reads.refuseBehind();
                if (health.isStalled()) {
                    proposals.abandonOpen("node " + config.nodeId() + " stalled (" + health.impediment() + ")");
                }
            }
            divergence.expire(nowMillis);
        }
        if (isEvery(COMPARE_INTERVAL_MILLIS) && raft.role() == Role.LEADER) {
            divergence.openRound(raft.appliedIndex());
            upgrade.raiseIfAllKnow();
        } else if (raft.role() == Role.LEADER) {
            upgrade.askOnceCaughtUp();
        }
        if (isEvery(COMPARE_INTERVAL_MILLIS) && isReady()) {
            upgrade.raiseToFloor();
        }
        if (isEvery(COMPARE_INTERVAL_MILLIS)) {
            divergence.announceDamage(raft.appliedIndex());
        }
        comparisons.tick(
                nowMillis,
                isReady() && raft.role() == Role.LEADER,
                isReady() && divergence.wantsComparison(contacts::isConnected));
        failover.tick();
    }

    /** While a node waits beyond its election timeout, the others may elect a leader, just as during a pause. */
    private void allowForStarvation() {
        int silentTicks = raft.silentTicks();
        int graceTicks = starvation.graceTicks(silentTicks);
        raft.setGraceTicks(graceTicks);
        if (graceTicks > 0 && readiness.doubtedSinceMillis() == null) {
            readiness.passed((long) silentTicks * config.tickMillis(), nowMillis);
        }
    }

    private boolean isEvery(int millis) {
        return tickCount % Math.max(1, millis / config.tickMillis()) == 0;
    }

    private void noteLeader() {
        if (raft.term() == knownTerm && raft.leaderId() == knownLeader) {
            return;
        }
        knownTerm = raft.term();
        knownLeader = raft.leaderId();
        leadership = new Leadership(
                knownTerm, knownLeader == 0 ? null : NodeId.ofRaftId(knownLeader), knownLeader == raft.id());
        proposals.leaderIs(knownTerm, knownLeader);
        reads.askAnew();
        readiness.leaderChanged(knownLeader != 0);
        if (knownLeader != 0) {
            leaderChanges++;
            contacts.heardOfLeader(nowMillis);
        }
        if (knownLeader == raft.id()) {
            upgrade.raiseIfAllKnow();
        }
    }

    private void sendToOthers(Frame frame) {
        raft.otherMembers().forEach(id -> effects.send(id, frame));
    }
}
