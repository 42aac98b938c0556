package io.lightraft.sql.apply;

import io.lightraft.node.api.state.ApplyActivity;
import io.lightraft.node.api.state.ApplyActivity.Obstacle;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Shows other threads which entry is being applied, and lets them cancel it. SQLite may turn an interrupt into an error
 * that looks like a statement's result, so nothing is committed after a cancellation until {@link #clear}. Thread-safe.
 */
final class RunningEntry {
    private volatile @Nullable ApplyActivity activity;
    private volatile long limitMillis = ApplyActivity.NO_LIMIT;

    /** The connection while an interrupt can only hit the open transaction. Guarded by this, like the next field. */
    private @Nullable WriteConnection interruptible;

    private boolean cancelled;

    void limit(Duration work) {
        limitMillis = work.toMillis();
    }

    @Nullable
    ApplyActivity activity() {
        return activity;
    }

    /**
     * Records that an attempt at an entry begins.
     *
     * @param writer the connection with the open transaction; null if the entry can't be interrupted
     */
    synchronized void start(DecodedEntry work, @Nullable WriteConnection writer) throws SQLException {
        checkNotCancelled();
        interruptible = writer;
        ApplyActivity last = activity;
        long index = work.entry().index();
        if (last == null || last.index() != index) {
            boolean untried = work.command() instanceof Command.Write
                    || work.command() instanceof Command.Import
                    || work.command() instanceof Command.BuildIndex;
            long limit = untried ? limitMillis : ApplyActivity.NO_LIMIT;
            activity = new ApplyActivity(
                    index, work.entry().term(), work.entry().header(), work.command() != null, limit, Obstacle.NONE);
        }
    }

    void blockedBy(Obstacle obstacle) {
        ApplyActivity last = activity;
        activity = last == null ? null : last.with(obstacle);
    }

    /** Must be called before the transaction is committed or rolled back. */
    synchronized void stopInterrupts() {
        interruptible = null;
    }

    synchronized void checkNotCancelled() throws SQLException {
        if (cancelled) {
            throw new SQLiteException("the entry was cancelled", SQLiteErrorCode.SQLITE_INTERRUPT);
        }
    }

    synchronized void cancel(long index) {
        ApplyActivity now = activity;
        if (now == null || now.index() != index || !now.cancellable()) {
            return;
        }
        cancelled = true;
        if (interruptible != null) {
            SqliteConnections.interrupt(interruptible.connection());
        }
    }

    /** Called when a batch has ended, with or without success. */
    synchronized void clear() {
        activity = null;
        interruptible = null;
        cancelled = false;
    }
}
