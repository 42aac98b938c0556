package io.lightraft.node.snapshot;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.storage.DurableLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A state without a file, for replicas whose tests need no snapshots. */
public final class NoSnapshots implements StateFile {

    private NoSnapshots() {}

    public static Snapshots with(DurableLog log, int nodeId) {
        try {
            Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target", "snapshots")), "none");
            return new Snapshots(
                    SnapshotFiles.open(directory),
                    new NoSnapshots(),
                    log,
                    (to, message, file) -> {},
                    NodeId.of(nodeId));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public StateMachine.AppliedPosition copyTo(Path target) throws IOException {
        throw new IOException("this state has no file");
    }

    @Override
    public StateMachine.AppliedPosition inspect(Path copy) throws IOException {
        throw new IOException("this state has no file");
    }

    @Override
    public StateMachine.AppliedPosition replaceWith(Path copy) throws IOException {
        throw new IOException("this state has no file");
    }

    /** Fails partway through, like a write to a disk that fills up. */
    @Override
    public long rewriteTo(Path target) throws IOException {
        Files.write(target, new byte[1000]);
        throw new IOException("the disk is full");
    }

    @Override
    public boolean makeDurable() {
        return false;
    }
}
