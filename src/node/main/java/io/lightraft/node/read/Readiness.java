package io.lightraft.node.read;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node's view of its cluster is up to date. The proof is that it has reached a read point requested
 * under the current leader. After a pause of the process, the cluster may have another leader and queued messages may
 * be stale. Then only a round that starts after the pause counts as proof. Owned by the raft loop.
 */
public final class Readiness {

    private final long pauseMillis;
    private final Consumer<CompletableFuture<Long>> askForReadPoint;
    private CompletableFuture<Long> proof = CompletableFuture.completedFuture(0L);
    private boolean leaderKnown;
    private boolean proven;
    private boolean everProven;
    private @Nullable Long doubtedSinceMillis;

    /**
     * Creates the readiness check of one node.
     *
     * @param pauseMillis a longer gap between two turns of the loop counts as a pause
     * @param askForReadPoint completes the future at the read point of a round that starts after the call
     */
    public Readiness(long pauseMillis, Consumer<CompletableFuture<Long>> askForReadPoint) {
        this.pauseMillis = pauseMillis;
        this.askForReadPoint = askForReadPoint;
    }

    /** Records the time since the loop's last turn. After a pause, the node needs a new proof. */
    public void passed(long idleMillis, long nowMillis) {
        if (idleMillis <= pauseMillis) {
            return;
        }
        long lastMillis = nowMillis - idleMillis;
        doubtedSinceMillis = doubtedSinceMillis == null ? lastMillis : Math.min(doubtedSinceMillis, lastMillis);
        proven = false;
        awaitProof();
    }

    /**
     * Requires a new proof, because there is a new leader or none. {@link LinearizableReads} repeats a pending request
     * itself.
     */
    public void leaderChanged(boolean known) {
        leaderKnown = known;
        proven = false;
        if (known && proof.isDone()) {
            awaitProof();
        }
    }

    public boolean isProven() {
        return proven;
    }

    /** Whether this node has caught up since its start. */
    public boolean wasEverProven() {
        return everProven;
    }

    /** Returns the last moment before a pause, as long as the node has not caught up since; else null. */
    @Nullable
    public Long doubtedSinceMillis() {
        return doubtedSinceMillis;
    }

    private void awaitProof() {
        CompletableFuture<Long> next = new CompletableFuture<>();
        proof = next;
        next.thenRun(() -> {
            if (proof == next) {
                proven = leaderKnown;
                everProven = true;
                doubtedSinceMillis = null;
            }
        });
        askForReadPoint.accept(next);
    }
}
