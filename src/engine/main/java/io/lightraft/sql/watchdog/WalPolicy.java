package io.lightraft.sql.watchdog;

import io.lightraft.sql.connection.WalRestart.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides how readers make way for an overdue write-ahead log, which can start over only when no old snapshot is open. First
 * long queries wait until those that run have ended. Only then do new transactions wait for the open ones, so that a report
 * doesn't stop them. Nobody waits for a reader that is much older than those that have been seen to end.
 *
 * <p>It has no clock or thread, and is confined to the watchdog's.
 */
final class WalPolicy {

    /** How old a reader may be for others to wait for it, until longer ones have ended. */
    static final long FIRST_PATIENCE_MILLIS = 5_000;

    static final long MAX_PATIENCE_MILLIS = 60_000;

    /** A restart itself waits for younger snapshots. */
    static final long BRIEF_MILLIS = 100;

    /** A reader that began just before the others were held back can spoil an attempt. */
    static final int ATTEMPTS = 3;

    /** How long nobody waits after those attempts have failed. */
    static final long PAUSE_MILLIS = 5_000;

    enum Phase {
        OPEN,
        QUERIES_WAIT,
        ALL_WAIT,
        /** All wait, and {@link #attempted} must follow. */
        RESTARTING
    }

    private Phase phase = Phase.OPEN;
    private long patienceMillis = FIRST_PATIENCE_MILLIS;
    private long pauseMillis;
    private int failures;

    /** The reader that is too old to wait for. */
    private @Nullable OpenSnapshot overstayer;

    /** Whether attempts before and after a pause have failed because of a reader that is not watched. */
    private boolean hasUnknownReader;

    /** Counts one interval, and returns the phase for the next. */
    Phase tick(long intervalMillis, boolean isDue, List<OpenSnapshot> open) {
        open.forEach(snapshot -> snapshot.ageMillis += intervalMillis);
        if (phase != Phase.RESTARTING) {
            pauseMillis = Math.max(0, pauseMillis - intervalMillis);
            phase = isDue ? makeWay(open) : startOver();
        }
        return phase;
    }

    private Phase makeWay(List<OpenSnapshot> open) {
        if (overstayer != null && !open.contains(overstayer)) {
            // One that ended as soon as the others went on may have waited for them, and adds next to nothing.
            patienceMillis = Math.min(MAX_PATIENCE_MILLIS, 2 * overstayer.ageMillis - patienceMillis);
        }
        overstayer = open.stream()
                .filter(snapshot -> snapshot.ageMillis > patienceMillis)
                .max(Comparator.comparingLong(snapshot -> snapshot.ageMillis))
                .orElse(null);
        if (overstayer != null || pauseMillis > 0) {
            return Phase.OPEN;
        } else if (hasLong(open, OpenSnapshot.Kind.QUERY)) {
            return Phase.QUERIES_WAIT;
        }
        return hasLong(open, OpenSnapshot.Kind.TRANSACTION) ? Phase.ALL_WAIT : Phase.RESTARTING;
    }

    private static boolean hasLong(List<OpenSnapshot> open, OpenSnapshot.Kind kind) {
        return open.stream().anyMatch(snapshot -> snapshot.kind == kind && snapshot.ageMillis > BRIEF_MILLIS);
    }

    private Phase startOver() {
        patienceMillis = FIRST_PATIENCE_MILLIS;
        pauseMillis = 0;
        failures = 0;
        overstayer = null;
        hasUnknownReader = false;
        return Phase.OPEN;
    }

    void attempted(Outcome outcome) {
        if (outcome == Outcome.RESTARTED) {
            phase = startOver();
            return;
        }
        phase = Phase.ALL_WAIT;
        if (++failures % ATTEMPTS == 0) {
            pauseMillis = PAUSE_MILLIS;
            hasUnknownReader = failures > ATTEMPTS && outcome == Outcome.HELD_BY_READER;
        }
    }

    Optional<OpenSnapshot> overstayer() {
        return Optional.ofNullable(overstayer);
    }

    boolean hasUnknownReader() {
        return hasUnknownReader;
    }
}
