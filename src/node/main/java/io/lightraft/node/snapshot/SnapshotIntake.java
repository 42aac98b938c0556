package io.lightraft.node.snapshot;

import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.node.transport.snapshot.SnapshotReceiver;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.SnapshotMetadata;
import java.io.IOException;
import java.nio.file.Path;

/** Receives snapshots from a leader. The core is told of one only when its file is complete, checked and on disk. */
public record SnapshotIntake(SnapshotStore files, StateFile state, FrameHandler core) implements SnapshotReceiver {

    private static final String INCOMING = "incoming.part";

    @Override
    public Path staging(Message.InstallSnapshot message) {
        return files.directory().resolve(INCOMING);
    }

    @Override
    public void received(Message.InstallSnapshot message, Path staged) throws IOException {
        SnapshotMetadata metadata = message.snapshot().metadata();
        try {
            StateMachine.AppliedPosition content = state.inspect(staged);
            if (content.index() != metadata.index()
                    || content.term() != metadata.term()
                    || !content.confState().equals(metadata.confState())) {
                throw new IOException(
                        "it contains the database at index " + content.index() + ", term " + content.term()
                                + ", but should be at index " + metadata.index() + ", term " + metadata.term());
            }
        } catch (IOException e) {
            files.delete(staged);
            throw e;
        }
        if (files.isInstalled(metadata.index())) {
            // The leader sent it twice, as our answer got lost. The core will only answer again, not install it.
            files.delete(staged);
        } else {
            files.complete(staged, files.received(metadata.index(), metadata.term()));
        }
        core.received(message.from(), new Frame.Raft(message));
    }
}
