package io.lightraft.sql.transaction;

import io.lightraft.node.api.Drain;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Nesting;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Lets the open transactions finish before a planned handover, and holds new ones back for the successor. It holds nobody
 * while it waits for those that were open at its start, so one long transaction delays no short ones.
 *
 * <p>An open transaction may itself be waiting for a new one. So nested transactions and writes in auto-commit mode are
 * not held while an older transaction is open. For a nested one that its client has not marked, the first hold is short.
 * Thread-safe.
 */
public final class TransactionDrain implements Drain, AutoCloseable {

    /** How long a transaction may take, from the start of the drain or from its own. */
    public static final Duration GRACE = Duration.ofSeconds(3);

    /** How long all phases may take together. */
    public static final Duration LIMIT = Phase.WAITING
            .limit
            .plus(Phase.HOLDING.limit)
            .plus(Phase.YIELDING.limit)
            .plus(Phase.HOLDING_AGAIN.limit);

    /** In their order. A phase ends early once the transactions that it waits for are over. */
    private enum Phase {
        WAITING(GRACE, false),
        HOLDING(GRACE.dividedBy(5), true),
        YIELDING(GRACE.dividedBy(3), false),
        HOLDING_AGAIN(GRACE, true),
        DONE(Duration.ZERO, true);

        private final Duration limit;
        private final boolean holds;

        Phase(Duration limit, boolean holds) {
            this.limit = limit;
            this.holds = holds;
        }
    }

    private final Collection<ServedTransaction> open;
    private final TransactionTime time;
    private final Consumer<TransactionDrain> onHold;
    private final RequestDeadline deadline;
    private final long startNanos;

    private Phase phase = Phase.WAITING;
    private long phaseStartNanos;

    /** Completes when the current phase stops holding transactions back. */
    private CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

    /**
     * @param open a live view, to which transactions are added only under its own monitor, and after {@link #holds}
     * @param onHold told whenever it begins to hold transactions back
     */
    TransactionDrain(
            Collection<ServedTransaction> open,
            TransactionTime time,
            Duration limit,
            Consumer<TransactionDrain> onHold) {
        this.open = open;
        this.time = time;
        this.onHold = onHold;
        deadline = RequestDeadline.in(limit, time);
        startNanos = time.nanoTime();
        phaseStartNanos = startNanos;
    }

    @Override
    public boolean proceed(boolean isLastObstacle) {
        synchronized (open) {
            if (isLastObstacle && !phase.holds && (hasPhaseExpired() || !isAnyAwaited(this::isOlderThanPhase))) {
                enter(phase == Phase.WAITING ? Phase.HOLDING : Phase.HOLDING_AGAIN);
            }
            if (phase.holds && (deadline.hasPassed() || !isAnyAwaited(served -> true))) {
                phase = Phase.DONE;
            } else if (phase.holds && hasPhaseExpired()) {
                enter(phase == Phase.HOLDING ? Phase.YIELDING : Phase.DONE);
            }
            return phase == Phase.DONE;
        }
    }

    private void enter(Phase next) {
        if (!next.holds) {
            released.complete(null);
        } else if (!phase.holds) {
            released = new CompletableFuture<>();
            onHold.accept(this);
        }
        phase = next;
        phaseStartNanos = time.nanoTime();
    }

    private boolean hasPhaseExpired() {
        return time.nanoTime() - phaseStartNanos >= phase.limit.toNanos() || deadline.hasPassed();
    }

    private boolean isOlderThanPhase(ServedTransaction served) {
        return served.startNanos - phaseStartNanos <= 0;
    }

    private boolean isAnyAwaited(Predicate<ServedTransaction> among) {
        long nowNanos = time.nanoTime();
        boolean isPastGrace = nowNanos - startNanos >= GRACE.toNanos();
        return open.stream()
                .filter(served -> !served.hasEnded() && !served.onlyLocksTables)
                .filter(served -> !isPastGrace || nowNanos - served.startNanos < GRACE.toNanos())
                .anyMatch(among);
    }

    /** Whether a new transaction has to wait for the successor. */
    boolean holds(TransactionRequest.Options first) {
        synchronized (open) {
            if (released.isDone()) {
                return false;
            }
            boolean mayBeNested = first.nesting() == Nesting.NESTED || first.purpose() != Purpose.INTERACTIVE;
            return phase == Phase.DONE
                    || !mayBeNested
                    || !isAnyAwaited(served -> served.purpose == Purpose.INTERACTIVE && isOlderThanPhase(served));
        }
    }

    /** Waits until a transaction that was held back should ask again, here or at the successor. */
    void awaitRelease(Duration timeout) {
        CompletableFuture<Void> current;
        synchronized (open) {
            current = released;
        }
        try {
            time.await(current, timeout.toNanos());
        } catch (ExecutionException | TimeoutException e) {
            // Its session reports the deadline.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops holding transactions back. Call it when the handover has succeeded or failed. */
    @Override
    public void close() {
        synchronized (open) {
            phase = Phase.DONE;
            released.complete(null);
        }
    }
}
