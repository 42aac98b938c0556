package io.lightraft.sql.connection;

import java.sql.Connection;
import java.util.Optional;

/**
 * Reports what some {@link WriteConnection}s ask of SQLite. Tests count that, as it doesn't depend on the machine. It does
 * nothing until it has a listener. Thread-safe.
 */
public final class WorkMeter {

    /** Is called on the thread that does the work. */
    public interface Listener {
        /** A statement runs, or is prepared to run once. */
        void statement(String sql);

        /** SQLite has taken further steps. It counts them for each prepared statement, and reports only full thousands. */
        void steps(int count);

        /** A connection was opened or told to read the schema again. */
        void schemaLoad();

        /** Rows have gone to a temporary file. */
        void spilled(long bytes);
    }

    private volatile Optional<Listener> listener = Optional.empty();

    /** Returns the meter of a connection from {@link SqliteConnections}. */
    public static WorkMeter of(Connection connection) {
        return connection instanceof MeteredConnection metered ? metered.meter : new WorkMeter();
    }

    public void listen(Listener added) {
        listener = Optional.of(added);
    }

    void statement(String sql) {
        listener.ifPresent(told -> told.statement(sql));
    }

    public void steps(int count) {
        listener.ifPresent(told -> told.steps(count));
    }

    public void schemaLoad() {
        listener.ifPresent(Listener::schemaLoad);
    }

    public void spilled(long bytes) {
        listener.ifPresent(told -> told.spilled(bytes));
    }
}
