package io.lightraft.node.transport.snapshot;

import io.lightraft.raft.api.Message;
import java.io.IOException;
import java.nio.file.Path;

/** Sends a snapshot's file to a follower. */
public interface SnapshotSender {

    /**
     * Sends the file, and blocks until the receiver has all of it, verified and on its disk. Parts that an earlier
     * attempt delivered are not sent again. Several threads may call this at once, for different receivers.
     *
     * @param message handed to the receiver's Raft core after the file
     * @throws UnusableException if the receiver got the whole file, and found it damaged
     * @throws IOException if the receiver can't be reached or refuses the file, or this thread was interrupted
     */
    void send(long to, Message.InstallSnapshot message, Path file) throws IOException;

    /** The receiver can't use the file, so there is no point in sending it again. */
    final class UnusableException extends IOException {

        public UnusableException(String reason) {
            super(reason);
        }
    }
}
