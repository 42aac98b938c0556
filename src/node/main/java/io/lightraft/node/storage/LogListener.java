package io.lightraft.node.storage;

import io.lightraft.node.storage.segment.StorageException;

/**
 * Receives events of the log. Called on any thread; must return at once unless a method says otherwise. The defaults are
 * right for a log without a listener.
 */
public interface LogListener {

    /** Called when entries that were not in memory have been loaded, so it is worth asking for them again. */
    default void entriesLoaded() {}

    /** Called when a snapshot was requested, but there is none that the log continues from. */
    default void snapshotWanted() {}

    /** Entries could not be loaded from disk. The node has to stop. */
    default void failed(StorageException fault) {
        throw fault;
    }

    /**
     * Called when the disk is too full to continue writing. What was already written is safe. Runs on the storage
     * thread, which has nothing else to do meanwhile, and blocks for a moment.
     *
     * @param what a message for the operator
     * @param first whether this is the first call of this wait, which {@link #diskSpaceFound} ends
     * @return whether to try again; if not, the log fails permanently
     */
    default boolean awaitDiskSpace(String what, boolean first) {
        return false;
    }

    /** There is enough disk space again, after {@link #awaitDiskSpace}. */
    default void diskSpaceFound() {}
}
