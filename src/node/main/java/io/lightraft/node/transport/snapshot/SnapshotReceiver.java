package io.lightraft.node.transport.snapshot;

import io.lightraft.raft.api.Message;
import java.io.IOException;
import java.nio.file.Path;

/** Stores a snapshot that a leader sends. Called by one thread at a time. */
public interface SnapshotReceiver {

    /** The file that parts of this snapshot are written to. */
    Path staging(Message.InstallSnapshot message) throws IOException;

    /**
     * Called when the staged file is complete and its checksum is right. Verifies the file, syncs it to disk, and hands
     * the message to the Raft core.
     *
     * @throws IOException if the file's content doesn't match the message; the staged file is deleted then
     */
    void received(Message.InstallSnapshot message, Path staged) throws IOException;
}
