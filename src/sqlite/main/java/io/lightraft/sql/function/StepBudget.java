package io.lightraft.sql.function;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/**
 * Limits the work of an entry by counting SQLite's instructions, which are the same on every node, unlike seconds. The
 * count that decides is that of freshly prepared statements, each counted from its first step.
 *
 * <p>A statement that has stayed prepared, in the cache or in a virtual table, carries steps over from its earlier
 * executions. They can add to the count, but never subtract from it. So an entry that stays within the budget does so on
 * every node. An entry that exceeds it is counted again from a fresh start ({@code DecodedEntry.isFresh}).
 */
public final class StepBudget extends ProgressHandler {

    public static final long UNLIMITED = Long.MAX_VALUE;

    /** How many steps SQLite takes between two calls of {@link #progress}. */
    public static final int STRIDE = 1_000;

    /** An entry gets its maximum divided by this, regardless of its size. */
    private static final int BASE_DIVISOR = 500;

    /** The least that an entry gets regardless of its size. */
    private static final int MIN_BASE = 10_000;

    private static final int STEPS_PER_TOKEN = 50;

    // The answers of a progress handler.
    private static final int CONTINUE = 0;
    private static final int INTERRUPT = 1;

    /** The statements whose tokens have not been added to the budget yet. Few entries ever need that. */
    private final Deque<LongSupplier> uncredited = new ArrayDeque<>();

    /** The part of the maximum that statements can still add to the budget. */
    private long reserve;

    private long left;
    private boolean counting;
    private BooleanSupplier stop = () -> false;
    private IntConsumer meter = steps -> {};

    /** Begins to watch a connection. The meter is told of all steps, counted or not. */
    public void attach(SQLiteConnection connection, IntConsumer meter) throws SQLException {
        this.meter = meter;
        setHandler(connection, STRIDE, this);
    }

    /** Gives a new entry its budget, in steps of SQLite's virtual machine. */
    public void reset(long steps) {
        left = steps;
        reserve = 0;
        uncredited.clear();
        counting = false;
    }

    /** Holds back most of the budget, which then grows with each statement that is passed to {@link #credit}. */
    public void makeProportional() {
        reserve = Math.max(0, left - Math.max(MIN_BASE, left / BASE_DIVISOR));
        left -= reserve;
    }

    /** Adds steps for a statement that is about to run. It counts tokens, so long values add no more than short ones. */
    public void credit(LongSupplier tokens) {
        if (reserve > 0) {
            uncredited.add(tokens);
        }
    }

    /**
     * Turns counting on or off.
     *
     * @param on whether what runs from now on is part of the entry
     */
    public void count(boolean on) {
        counting = on;
    }

    public boolean isCounting() {
        return counting;
    }

    /** Interrupts counted statements once a condition holds. Not for entries: it may differ between nodes. */
    public void stopWhen(BooleanSupplier condition) {
        stop = condition;
    }

    public boolean exceeded() {
        return left < 0;
    }

    @Override
    protected int progress() {
        meter.accept(STRIDE);
        if (counting) {
            left -= STRIDE;
        }
        creditAsNeeded();
        if (!counting) {
            return CONTINUE;
        }
        return exceeded() || stop.getAsBoolean() ? INTERRUPT : CONTINUE;
    }

    private void creditAsNeeded() {
        while (exceeded() && !uncredited.isEmpty()) {
            long steps = Math.min(reserve, STEPS_PER_TOKEN * uncredited.remove().getAsLong());
            reserve -= steps;
            left += steps;
        }
    }
}
