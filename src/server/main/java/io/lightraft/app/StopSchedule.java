package io.lightraft.app;

import static io.lightraft.sql.transaction.TransactionDrain.GRACE;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Shares out the time of a node's stop. All its limits follow from the time that a transaction gets to finish. A step gets
 * less than it may take if those before it were slow, so that the later ones still run.
 */
public final class StopSchedule {

    /** How long a whole stop may take. The systemd unit and the manifests wait longer before they kill the process. */
    public static final Duration LIMIT = GRACE.multipliedBy(6);

    /** What is kept for each later step, and for closing the files. */
    private static final Duration RESERVE = GRACE.dividedBy(3);

    /** In their order. */
    enum Step {
        /** The leader's transactions finish, and its successor is elected. */
        HANDOVER(LIMIT),
        /** The transactions of this node's own clients finish, at the new leader. */
        TRANSACTIONS(GRACE),
        STATEMENTS(GRACE),
        /** The replica learns the outcome of its writes. */
        WRITES(GRACE),
        /** The rest of the log is saved. The disks may be discarded after the stop, so this gets all the time left. */
        BACKUP(LIMIT),
        /** Outlasts the statements, so that one that is stopped still gets its answer. */
        ANSWERS(GRACE.plus(RESERVE));

        private final Duration limit;

        Step(Duration limit) {
            this.limit = limit;
        }
    }

    private final LongSupplier nanoTime;
    private final long startNanos;

    StopSchedule(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        startNanos = nanoTime.getAsLong();
    }

    /** Returns how long a step that begins now may take. */
    Duration timeFor(Step step) {
        Duration reserved =
                RESERVE.multipliedBy(EnumSet.range(step, Step.ANSWERS).size());
        Duration left = LIMIT.minus(reserved).minusNanos(nanoTime.getAsLong() - startNanos);
        return left.isNegative() ? Duration.ZERO : Collections.min(List.of(left, step.limit));
    }
}
