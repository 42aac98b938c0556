package io.lightraft.sql.connection;

/**
 * A part of the node, other than the state machine, that has the database file open. It must close the file before the
 * file is replaced: a connection that is closed later would mistake the new file's write-ahead log for its own.
 */
public interface FileUser {

    /**
     * Closes all connections and opens none until {@link #resume}. Called on the apply worker's thread.
     *
     * @throws NodeFault if a connection can't be closed
     */
    void suspend();

    /** Allows connections again, now that the new file is in place. */
    void resume();
}
