package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.changes.Change;
import io.lightraft.jdbc.changes.ChangeBatch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/** Passes one batch to a listener's methods, and stores a consumer's position. Remembers how far it got. */
final class Delivery {

    private static final Log log = LogFactory.getLog(OnChange.class);

    /** Without a transaction, about this much work is repeated after a crash. */
    private static final long STORE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A listener.
     *
     * @param transaction that of a named listener, if it has one
     * @param resetTransaction the same for its {@link OnReset} methods
     */
    record Target(
            ListenerMethod method,
            DataSource source,
            @Nullable ListenerTransaction transaction,
            @Nullable ListenerTransaction resetTransaction) {}

    private final Target target;
    private final List<Change> changes;

    /** Null if the listener has no consumer name. */
    private final @Nullable ChangeBatch batch;

    private int handled;
    private int stored;
    private long storedNanos = System.nanoTime();

    Delivery(Target target, List<Change> changes, @Nullable ChangeBatch batch) {
        this.target = target;
        this.changes = changes;
        this.batch = batch;
    }

    int handled() {
        return handled;
    }

    /** Describes the change that is next, without its values. */
    String next() {
        return handled == changes.size()
                ? "storing its position"
                : "position " + changes.get(handled).position() + " of table "
                        + changes.get(handled).table();
    }

    /** Whether the listener has handled changes that it would get again if it read from its stored position. */
    boolean hasUnstored() {
        return batch != null && stored < handled;
    }

    /** Continues until the batch is done, the listener fails, or it is time to stop. */
    void run(BooleanSupplier stopping) throws Exception {
        while (handled < changes.size() && !stopping.getAsBoolean()) {
            int end = endOfCall();
            List<Change> part = changes.subList(handled, end);
            ListenerTransaction transaction = part.get(0).hasRow() ? target.transaction : target.resetTransaction;
            if (transaction != null && batch != null) {
                store();
                transaction.run(batch.slice(handled, end), () -> call(part));
                stored = end;
            } else {
                call(part);
            }
            handled = end;
            if (System.nanoTime() - storedNanos > STORE_NANOS) {
                store();
            }
        }
        store();
    }

    /** Resets in a row are handled together, because those after the removal of a name share one position. */
    private int endOfCall() {
        boolean rows = changes.get(handled).hasRow();
        int end = handled + 1;
        while (end < changes.size() && changes.get(end).hasRow() == rows && (!rows || target.method.takesBatches())) {
            end++;
        }
        return end;
    }

    private void call(List<Change> part) throws Exception {
        if (part.get(0).hasRow()) {
            target.method.invoke(part);
            return;
        }
        for (Change change : part) {
            List<ListenerMethod> methods = target.method.resetMethodsFor(change.table());
            for (ListenerMethod method : methods) {
                method.invoke(List.of(change));
            }
            if (methods.isEmpty()) {
                log.warn(target.method + " has no @OnReset method, so it was not notified that "
                        + (change.op() == Change.Op.SCHEMA ? "the columns" : "any rows") + " of " + change.table()
                        + " may have changed (position " + change.position() + ")");
            }
        }
    }

    /** Stores the position after the changes that have been handled. */
    void store() throws SQLException {
        if (batch != null && stored < handled) {
            try (Connection connection = target.source.getConnection()) {
                batch.slice(stored, handled).consumed(connection);
                if (!connection.getAutoCommit()) {
                    connection.commit();
                }
            }
        }
        stored = handled;
        storedNanos = System.nanoTime();
    }
}
