package io.lightraft.sql.connection;

/**
 * A part of the node, other than the state machine, that has the database file open. It must not use a connection again
 * once the file is replaced, because that still shows the old file.
 */
public interface FileUser {

    /**
     * Closes all connections and opens none until {@link #resume}. A connection that is stuck in SQLite may be closed
     * later: SQLite notices that its file is gone, and leaves the new write-ahead log alone. Called on the apply worker's
     * thread.
     */
    void suspend();

    /** Allows connections again, now that the new file is in place. */
    void resume();
}
