package io.lightraft.node.api.state;

import java.io.IOException;
import java.nio.file.Path;

/** The file of a state machine, for snapshots (Raft §7). The same object implements {@link StateMachine}. */
public interface StateFile {

    /**
     * Copies the whole state, as of one index, while entries go on being applied. The copy is not synced. Thread-safe.
     *
     * @param target a file that does not exist yet
     * @return the copy's index, term and members
     * @throws IOException when that failed; the state itself is unharmed
     */
    StateMachine.AppliedPosition copyTo(Path target) throws IOException;

    /**
     * Reads the index, term and members of a copy. Thread-safe.
     *
     * @throws IOException when the copy is incomplete, or of a format that this release does not know
     */
    StateMachine.AppliedPosition inspect(Path copy) throws IOException;

    /**
     * Replaces the state by moving a copy into its place. All connections to the old state are closed first. A crash in
     * the middle leaves the old state or the new one, never a mixture. Called on the apply worker's thread.
     *
     * @throws IOException when that failed: the node must stop
     */
    StateMachine.AppliedPosition replaceWith(Path copy) throws IOException;

    /**
     * Writes the state to a new file, without the free pages that deleted rows have left. Called on the apply worker's
     * thread.
     *
     * @param target a file that does not exist yet
     * @return the size of the current file in bytes
     * @throws IOException when that failed; the state itself is unharmed
     */
    default long rewriteTo(Path target) throws IOException {
        throw new IOException("this state machine does not support rewriting its file (vacuum)");
    }

    /**
     * Tries to sync all applied entries to disk, so that the log can drop them. Called on the apply worker's thread,
     * between batches.
     *
     * @return false when an open read transaction, or a full or stalled disk, prevented it; try again later
     */
    boolean makeDurable();

    /**
     * Returns an index up to which the applied entries are on disk anyway, for when {@link #makeDurable} has failed. Called
     * like that.
     */
    default long durableIndex() {
        return 0;
    }

    /** Returns how many bytes of log are worth keeping so that an absent follower needs no copy of this file. */
    default long bytesWorthACopy() {
        return 0;
    }
}
