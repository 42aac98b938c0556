package io.lightraft.node.membership;

import io.lightraft.common.HowTo;
import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ProposeResult;
import io.lightraft.raft.api.ProposeResult.Outcome;
import io.lightraft.raft.api.Role;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.confchange.ConfChange.Change;
import io.lightraft.raft.confchange.ConfChange.Kind;
import io.lightraft.raft.confchange.ConfChange.Transition;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Changes the members on the leader: one operator's request at a time, and between requests it promotes learners that have
 * caught up. Owned by the raft loop.
 *
 * <p>A request waits while a change that the leader makes itself is not applied yet. Most requests take one log entry. A
 * replacement takes one that adds learners, and another one when these have caught up ({@link MemberReplacement}).
 */
public final class MembershipChanges {

    private final Raft raft;
    private final MembershipRules rules;
    private final CaughtUpMembers caughtUp;
    private final HowTo howTo;
    private final BooleanSupplier ownTermCommitted;
    private final LongPredicate letLeaseRunOut;
    private @Nullable PendingRequest pending;

    /** The request that is being carried out. */
    private static final class PendingRequest {

        private final MemberRequest members;
        private final CompletableFuture<Void> future;
        private final LoopDeadline deadline;
        private final @Nullable MemberReplacement replacement;

        /** The entry that completes the request; 0 until it is appended. */
        private long index;

        private long term;

        /** Names the nodes that it waits for. */
        private String behind = "";

        /** Whether the nodes that it counts on have caught up. Its wait for a lease may outlast that round. */
        private boolean isSafe;

        private boolean isFirstRound = true;

        PendingRequest(
                MemberRequest members,
                CompletableFuture<Void> future,
                LoopDeadline deadline,
                @Nullable MemberReplacement replacement) {
            this.members = members;
            this.future = future;
            this.deadline = deadline;
            this.replacement = replacement;
        }
    }

    /**
     * Creates an instance with no request pending.
     *
     * @param ownTermCommitted whether this leader has committed an entry of its own term
     * @param letLeaseRunOut stops renewing a member's read lease for now, and returns whether it has run out
     */
    public MembershipChanges(
            Raft raft,
            Members members,
            CaughtUpMembers caughtUp,
            BooleanSupplier ownTermCommitted,
            LongPredicate letLeaseRunOut) {
        this.letLeaseRunOut = letLeaseRunOut;
        this.raft = raft;
        this.howTo = members.howTo();
        this.rules = new MembershipRules(raft, members, caughtUp);
        this.caughtUp = caughtUp;
        this.ownTermCommitted = ownTermCommitted;
    }

    /**
     * Begins to carry out a request.
     *
     * @param future completes when the change is in force and no configuration is joint. Fails with {@link
     *     ReplicaException.Rejected} when the request is invalid, {@link ReplicaException.Busy} while another one is
     *     being carried out or if it counts on nodes that are down or behind, {@link ReplicaException.NoLeader} when this node
     *     does not lead, and {@link ReplicaException.OutcomeUnknown} when it was begun and not completed
     */
    public void propose(MemberRequest request, CompletableFuture<Void> future, LoopDeadline deadline) {
        try {
            refuseIfBusy();
            MemberReplacement replacement =
                    request.isReplacement() ? new MemberReplacement(raft, rules, request) : null;
            pending = new PendingRequest(request, future, deadline, replacement);
            caughtUp.beginRound();
            proceed(pending);
        } catch (ReplicaException refusal) {
            future.completeExceptionally(refusal);
        }
    }

    private void refuseIfBusy() {
        if (raft.role() != Role.LEADER) {
            throw new ReplicaException.NoLeader("this node is not the leader. Ask the leader.");
        }
        if (pending != null || raft.leadTransferPending()) {
            throw new ReplicaException.Busy(
                    "another membership change or leadership transfer is in progress. Nothing was done; retry when it"
                            + " has finished.");
        }
        if (raft.isLeaving()) {
            // Even a refused change appends an entry, and the leader's own removal must stay the last one.
            throw new ReplicaException.Busy(
                    "the leader is being removed. Nothing was done; retry when there is a new leader.");
        }
    }

    /** Whether a change can be appended now. */
    private boolean isFree() {
        return ownTermCommitted.getAsBoolean() && raft.isFreeForConfChange();
    }

    /** Appends the next change that the request needs, if there is one and it can be appended now. */
    private void proceed(PendingRequest request) {
        if (request.index != 0 || !isFree()) {
            return;
        }
        try {
            MemberReplacement replacement = request.replacement;
            if (replacement == null) {
                complete(request, rules.check(request.members));
                return;
            }
            MembershipRules.Step additions = replacement.additions();
            if (!additions.changes().isEmpty()) {
                append(additions);
            } else if (replacement.isDone()) {
                finish(request, null);
            } else if (request.isSafe || !waitsFor(request, replacement.behind())) {
                complete(request, replacement.exchange());
            }
        } catch (ReplicaException refusal) {
            finish(request, refusal);
        }
    }

    /** Records the nodes that a request waits for, and returns whether there are any. */
    private boolean waitsFor(PendingRequest request, List<Long> behind) {
        // Early in a later round nobody has answered yet, so the previous round says more.
        if (behind.isEmpty() || request.behind.isEmpty() || request.isFirstRound || caughtUp.isRoundOver()) {
            request.behind = caughtUp.describeMissing(behind);
        }
        return !behind.isEmpty();
    }

    private void complete(PendingRequest request, MembershipRules.Step last) {
        request.isSafe = request.isSafe || !waitsFor(request, rules.behind(last));
        if (!request.isSafe) {
            return;
        }
        // A removed node gets no more entries, so writes would have to wait for its lease.
        boolean leasesRanOut = true;
        for (Change change : last.changes()) {
            leasesRanOut &= change.kind() != Kind.REMOVE || letLeaseRunOut.test(change.nodeId());
        }
        if (!leasesRanOut) {
            return;
        }
        ProposeResult result = append(last);
        if (result.outcome() == Outcome.APPENDED) {
            request.index = result.firstIndex();
            request.term = result.term();
        }
    }

    /** Proposes a change. The entry carries the addresses, as the other nodes may have no other way to learn them. */
    private ProposeResult append(MembershipRules.Step change) {
        return raft.proposeConfChange(
                new ConfChange(false, Transition.AUTO, change.changes(), MemberCodec.encode(change.addresses())));
    }

    private void finish(PendingRequest request, @Nullable ReplicaException failure) {
        pending = null;
        if (failure == null) {
            request.future.complete(null);
        } else {
            request.future.completeExceptionally(failure);
        }
    }

    /** Ends the pending request if this applied entry decides it. */
    public void applied(long index, long term) {
        PendingRequest request = pending;
        if (request == null || request.index == 0 || index < request.index) {
            return;
        }
        if (index == request.index && term != request.term) {
            finish(
                    request,
                    new ReplicaException.NoLeader(
                            "the leader changed before the change was committed. Nothing was done; retry."));
        } else if (!raft.isJoint()) {
            finish(request, null);
        }
    }

    /**
     * Advances the pending request, or fails it at its deadline or when the leader changes.
     *
     * @param promote whether to promote a learner that has caught up, if no request is pending
     */
    public void tick(long nowMillis, boolean promote) {
        caughtUp.tick();
        PendingRequest request = pending;
        if (request == null) {
            if ((promote || caughtUp.isRoundOver()) && isFree()) {
                promoteCaughtUpLearner();
            }
        } else if (raft.role() != Role.LEADER) {
            fail(request, "the leader changed", ReplicaException.NoLeader::new);
        } else if (request.deadline.hasPassedAt(nowMillis)) {
            fail(request, whyLate(request), ReplicaException.Busy::new);
        } else {
            proceed(request);
            request.isFirstRound &= !caughtUp.isRoundOver();
        }
        if (caughtUp.isRoundOver()) {
            caughtUp.beginRound();
        }
    }

    /**
     * Fails a request that was not completed. The message says how far it got, and what to do.
     *
     * @param untouched creates the exception if the request has changed nothing
     */
    private void fail(PendingRequest request, String why, Function<String, ReplicaException> untouched) {
        if (request.index != 0) {
            finish(
                    request,
                    new ReplicaException.OutcomeUnknown(why + ", and the change may still be committed. Check "
                            + howTo.listMembers() + " before retrying."));
        } else if (request.replacement != null) {
            finish(
                    request,
                    new ReplicaException.OutcomeUnknown(why + ". No member was removed; nodes that were added stay,"
                            + " and become voters once they have caught up. Repeat the same request to continue."));
        } else {
            finish(request, untouched.apply(why + ". Nothing was done; retry."));
        }
    }

    private static String whyLate(PendingRequest request) {
        return request.behind.isEmpty()
                ? "the membership change timed out"
                : "the change counts on nodes that did not catch up in time: " + request.behind;
    }

    private void promoteCaughtUpLearner() {
        raft.confState().learners().stream()
                .filter(id -> !rules.staysLearner(id) && caughtUp.has(id))
                .findFirst()
                .ifPresent(id -> append(new MembershipRules.Step(List.of(new Change(Kind.ADD_VOTER, id)), List.of())));
    }

    /**
     * Fails the pending request, because the node stops.
     *
     * @param reason why it stops, without a final full stop
     */
    public void stop(String reason) {
        if (pending != null) {
            fail(pending, reason, ReplicaException.Stopped::new);
        }
    }
}
