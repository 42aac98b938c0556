package io.lightraft.sql.function;

import java.sql.SQLException;
import java.util.function.BooleanSupplier;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/**
 * Limits the work of an entry by counting SQLite's instructions, which are the same on every node, unlike seconds. Each
 * statement is freshly prepared and counted from its first step, so neither rereading the schema nor an earlier
 * execution shifts the count.
 *
 * <p>Virtual tables keep statements prepared. The earlier work of each can add one {@link #STRIDE} to the count, but
 * never subtracts one. So an entry that stays within the budget does so on every node. An entry that exceeds it is
 * counted again from a fresh start ({@code EntryRunner.Work.recounted}).
 */
public final class StepBudget extends ProgressHandler {

    public static final long UNLIMITED = Long.MAX_VALUE;

    private static final int STRIDE = 1_000;

    private long left;
    private boolean counting;
    private BooleanSupplier stop = () -> false;

    public void attach(SQLiteConnection connection) throws SQLException {
        setHandler(connection, STRIDE, this);
    }

    /** Gives a new entry its budget, in steps of SQLite's virtual machine. */
    public void reset(long steps) {
        left = steps;
        counting = false;
    }

    /**
     * Turns counting on or off.
     *
     * @param on whether what runs from now on is part of the entry
     */
    public void count(boolean on) {
        counting = on;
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
        if (counting) {
            left -= STRIDE;
        }
        return counting && (left < 0 || stop.getAsBoolean()) ? 1 : 0;
    }
}
