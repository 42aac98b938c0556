package io.lightraft.node.proposal;

import io.lightraft.node.api.LoopDeadline;
import java.util.concurrent.CompletableFuture;

/**
 * A proposal that its origin still keeps track of. Owned by the raft loop.
 *
 * @param <R> the result of the command
 */
final class PendingProposal<R> {

    final byte[] command;

    /**
     * Whether applying the command a second time does nothing and returns the first result. Then it may be proposed
     * again at any time.
     */
    final boolean repeatable;

    final CompletableFuture<R> future;
    LoopDeadline deadline;

    /** How much later the deadline is once this node applies the command. Then it is 0. */
    long applyMillis;

    /** Whether the leader of the current term has replied to this proposal. */
    boolean answered;

    /** Whether its fate is known. A resolved proposal is kept only until the leader has replied. */
    boolean resolved;

    public PendingProposal(byte[] command, boolean repeatable, CompletableFuture<R> future, LoopDeadline deadline) {
        this.command = command;
        this.repeatable = repeatable;
        this.future = future;
        this.deadline = deadline;
    }

    /** Whether it may have been applied under an earlier number. Then a refusal does not mean that it was not done. */
    boolean mayBeDone;

    /** Returns a copy to propose under a new number, while this one may still wait for the leader's reply. */
    PendingProposal<R> again() {
        PendingProposal<R> again = new PendingProposal<>(command, repeatable, future, deadline);
        again.applyMillis = applyMillis;
        again.mayBeDone = true;
        return again;
    }
}
