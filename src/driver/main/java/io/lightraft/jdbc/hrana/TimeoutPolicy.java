package io.lightraft.jdbc.hrana;

import java.util.function.BooleanSupplier;

/**
 * Decides when to stop waiting on a socket. It counts ticks instead of reading a clock, so a pause of this process is
 * not held against the node. Confined to the {@link Ticker}.
 */
final class TimeoutPolicy {

    /** After this long a heartbeat is overdue. */
    private static final int OVERDUE_MILLIS = 1_500;

    /** Longer than a heartbeat takes to say that the node has recovered together with the others. */
    private static final int GRACE_MILLIS = 2_000;

    private static final int MAX_SILENCE_MILLIS = 12_000;

    /** What the node has last said about the request. */
    enum Report {
        WORKING,
        /** The node is not ready, and the request depends on that. */
        STALLED,
        /** The node is alive, but doesn't have the request. A proxy may still be passing it, or its reply, on. */
        MISSING
    }

    enum Verdict {
        WAIT,
        SILENT,
        STALLED
    }

    private int millisWithoutSign;
    private int millisWithoutRequest;
    private int millisWithAlternative;
    private Report last = Report.WORKING;

    /** Notes a sign of life since the last tick. */
    void heard(Report report) {
        last = report;
        millisWithoutSign = 0;
        if (report != Report.MISSING) {
            millisWithoutRequest = 0;
        }
    }

    boolean isNodeWorking() {
        return last == Report.WORKING && millisWithoutSign < OVERDUE_MILLIS;
    }

    /** @param hasAlternative whether a new socket finds a node that is ready; asked only if this one is in trouble */
    Verdict tick(BooleanSupplier hasAlternative) {
        millisWithoutSign += Ticker.TICK_MILLIS;
        millisWithoutRequest += Ticker.TICK_MILLIS;
        boolean overdue = millisWithoutSign >= OVERDUE_MILLIS;
        boolean couldLeave = (overdue || last == Report.STALLED) && hasAlternative.getAsBoolean();
        millisWithAlternative = couldLeave ? millisWithAlternative + Ticker.TICK_MILLIS : 0;
        if (millisWithAlternative >= GRACE_MILLIS) {
            return overdue ? Verdict.SILENT : Verdict.STALLED;
        }
        return millisWithoutRequest >= MAX_SILENCE_MILLIS ? Verdict.SILENT : Verdict.WAIT;
    }
}
