package io.lightraft.node;

import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.snapshot.SnapshotFiles;
import io.lightraft.node.snapshot.SnapshotInstaller;
import io.lightraft.node.snapshot.SnapshotIntake;
import io.lightraft.node.snapshot.StateLogMismatchException;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a follower does with a snapshot, and what its next start does after a crash. */
public final class Installation {

    private Installation() {}

    /** Receives a snapshot and installs it. */
    public static void run(
            Path snapshots, Path copy, SnapshotMetadata metadata, SqliteStateMachine state, DurableLog log)
            throws IOException, InterruptedException {
        SnapshotFiles files = SnapshotFiles.open(snapshots);
        Message.InstallSnapshot message =
                new Message.InstallSnapshot(1, 2, metadata.term(), new Snapshot(metadata, new byte[0]));
        SnapshotIntake intake = new SnapshotIntake(files, state, new Deaf());
        intake.received(message, Files.copy(copy, intake.staging(message)));
        SnapshotInstaller.offline(files, log, state, state).install(message.snapshot());
    }

    /** Finishes or undoes an interrupted installation. */
    public static StateMachine.AppliedPosition recover(Path snapshots, SqliteStateMachine state, DurableLog log)
            throws IOException {
        SnapshotFiles files = SnapshotFiles.open(snapshots);
        SnapshotInstaller.offline(files, log, state, state).recover();
        StateLogMismatchException.check(state.applied(), log);
        if (files.marker().isPresent()) {
            throw new IllegalStateException("the installation has no end");
        }
        return state.applied();
    }

    private static final class Deaf implements FrameHandler {

        @Override
        public void received(long from, Frame frame) {}

        @Override
        public void unreachable(long peer) {}

        @Override
        public void connected(long peer) {}

        @Override
        public void presumedDead(long peer) {}
    }
}
