package io.lightraft.node;

import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Drain;
import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Role;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Starts a leadership transfer (thesis §3.10), and tells the caller how it ended. It first lets all read leases run out,
 * while writes go on, or the successor would have to wait for them. Meanwhile a {@link Drain} finishes its work. Owned by the raft loop.
 */
final class LeadershipTransfer {

    private final Raft raft;
    private final HowTo howTo;
    private final LongPredicate connected;
    private final BooleanSupplier letLeasesRunOut;
    private final long electionMillis;

    private long target;
    private boolean takesAnyVoter;

    /** Null once the transfer has started. */
    private @Nullable Drain drain;

    private @Nullable CompletableFuture<Void> future;
    private LoopDeadline deadline = LoopDeadline.NEVER;

    /** @param letLeasesRunOut stops renewing leases for now, and returns whether all have run out */
    LeadershipTransfer(Raft raft, LongPredicate connected, BooleanSupplier letLeasesRunOut, ReplicaConfig config) {
        this.letLeasesRunOut = letLeasesRunOut;
        howTo = config.howTo();
        electionMillis = (long) config.electionTimeoutTicks() * config.tickMillis();
        this.raft = raft;
        this.connected = connected;
    }

    /**
     * Starts a transfer.
     *
     * @param to the successor's raft id, or 0 for the most up-to-date voter
     * @param answer completes when this node knows {@code to} as its leader, or at once if {@code to} leads already
     */
    void begin(long to, Drain work, CompletableFuture<Void> answer, LoopDeadline newDeadline) {
        if (raft.role() != Role.LEADER) {
            answer.completeExceptionally(
                    new ReplicaException.NoLeader("this node is not the leader. Send the request to the leader."));
            return;
        }
        long successor = to == 0 ? bestSuccessor() : to;
        if (to != 0 && !raft.confState().voters().contains(to)) {
            answer.completeExceptionally(new ReplicaException.Rejected(
                    "node " + NodeId.ofRaftId(to) + " is not a voter. See " + howTo.listMembers() + "."));
        } else if (successor == 0) {
            answer.completeExceptionally(
                    new ReplicaException.Busy("no other voter is reachable. Start one, then retry."));
        } else if (successor == raft.id()) {
            answer.complete(null);
        } else if (future != null || raft.leadTransferPending()) {
            answer.completeExceptionally(
                    new ReplicaException.Busy("a leadership transfer is already in progress. Wait for it to finish."));
        } else {
            target = successor;
            future = answer;
            deadline = newDeadline;
            takesAnyVoter = to == 0;
            drain = work;
            startIfReady();
        }
    }

    private void startIfReady() {
        if (raft.role() != Role.LEADER) {
            drain = null;
        }
        if (drain == null) {
            return;
        }
        boolean leasesRanOut = letLeasesRunOut.getAsBoolean();
        if (!drain.proceed(leasesRanOut) || !leasesRanOut) {
            return;
        }
        drain = null;
        // The best successor may have stopped meanwhile, as when all nodes are stopped together.
        long successor = takesAnyVoter ? bestSuccessor() : target;
        if (successor != 0) {
            target = successor;
            raft.transferLeadership(successor);
        }
    }

    private long bestSuccessor() {
        return raft.mostUpToDate(raft.confState().voters().stream()
                .filter(id -> id != raft.id() && connected.test(id))
                .toList());
    }

    /** Starts a transfer that is due, and answers the caller once it has succeeded or failed. Called in each turn. */
    void proceed(long nowMillis) {
        CompletableFuture<Void> waiting = future;
        if (waiting == null) {
            return;
        }
        startIfReady();
        if (takesAnyVoter && drain == null) {
            // Without a majority nobody can win. A stop waits once for the transfer, and once for the election.
            deadline = deadline.min(LoopDeadline.after(nowMillis, 2 * electionMillis));
        }
        long leader = raft.leaderId();
        if (leader == target) {
            waiting.complete(null);
        } else if (leader != 0 && leader != raft.id()) {
            waiting.completeExceptionally(new ReplicaException.Busy("node " + NodeId.ofRaftId(leader)
                    + " was elected instead of node " + NodeId.ofRaftId(target) + ". Retry the transfer."));
        } else if (raft.role() == Role.LEADER && drain == null && !raft.leadTransferPending()) {
            waiting.completeExceptionally(new ReplicaException.Busy("node " + NodeId.ofRaftId(target)
                    + " did not take over within an election timeout; check the field impediment in its GET"
                    + " /actuator/raft. Node " + NodeId.ofRaftId(raft.id()) + " is still the leader."));
        } else if (deadline.hasPassedAt(nowMillis)) {
            waiting.completeExceptionally(new ReplicaException.OutcomeUnknown(
                    "timed out waiting for a new leader. Check " + howTo.listMembers() + " before retrying."));
        } else {
            return;
        }
        future = null;
    }

    void stop(String reason) {
        if (future != null) {
            future.completeExceptionally(new ReplicaException.Stopped(reason + "."));
            future = null;
        }
    }
}
