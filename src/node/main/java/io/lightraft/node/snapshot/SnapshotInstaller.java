package io.lightraft.node.snapshot;

import io.lightraft.node.api.Member;
import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.membership.ClusterBootstrap;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces state and log together: by a leader's snapshot, or by the first state of a new cluster. Used by the storage
 * worker, and at the start before any worker runs.
 *
 * <p>A crash leaves the old state or the new one, because a snapshot is installed in this order:
 *
 * <pre>
 *   1. write the marker           crash before: nothing has happened
 *   2. replace the state's file   crash before: the next start does 2, 3 and 4
 *   3. restart the log after it   crash before: the next start does 3 and 4
 *   4. delete the marker          crash before: the next start does 4
 * </pre>
 *
 * The next start can always finish the installation, as a snapshot holds only what is committed. If the snapshot's file
 * is gone before step 2, the old state and log are still whole, and the leader sends another snapshot.
 *
 * @param stateMachine the same state as {@code stateFile}
 * @param firstMembers the members, if this node starts a new cluster
 */
public record SnapshotInstaller(
        SnapshotStore files,
        DurableLog log,
        StateFile stateFile,
        StateMachine<?> stateMachine,
        List<Member> firstMembers,
        ApplyPause applyPause) {

    private static final Logger logger = LoggerFactory.getLogger(SnapshotInstaller.class);

    /** Replaces the whole state. */
    public interface StateSwap {

        /** Replaces the state, and returns the new state's index, term and members. */
        StateMachine.AppliedPosition run() throws IOException;
    }

    /** Pauses applying while the state is replaced. */
    public interface ApplyPause {

        /** Finishes the current batch, runs the replacement, and resumes applying after the new state's index. */
        void replaceState(StateSwap replacement) throws IOException, InterruptedException;
    }

    /** Makes an installer for a process that applies no entries. */
    public static SnapshotInstaller offline(
            SnapshotStore files, DurableLog log, StateFile stateFile, StateMachine<?> stateMachine) {
        return new SnapshotInstaller(files, log, stateFile, stateMachine, List.of(), StateSwap::run);
    }

    /** Installs the snapshot that the core has accepted, or begins the cluster. */
    public void install(Message.StorageAppend append) throws InterruptedException {
        if (ClusterBootstrap.isBeginning(append.snapshot().metadata())) {
            begin(append);
        } else {
            install(append.snapshot());
        }
    }

    public void install(Snapshot snapshot) throws InterruptedException {
        SnapshotMetadata metadata = snapshot.metadata();
        try {
            files.writeMarker(metadata);
            Path received = files.received(metadata.index(), metadata.term());
            applyPause.replaceState(() -> stateFile.replaceWith(received));
            restartLog(metadata);
            files.deleteMarker();
            files.installed(metadata.index());
        } catch (IOException e) {
            throw new UncheckedIOException("can't install the snapshot at index " + metadata.index(), e);
        }
        logger.info("installed the snapshot at index {}, term {}", metadata.index(), metadata.term());
    }

    /** Writes the state before the log, so that a log with entries always has the state that they build on. */
    private void begin(Message.StorageAppend append) throws InterruptedException {
        SnapshotMetadata metadata = append.snapshot().metadata();
        StateMachine.AppliedPosition first =
                new StateMachine.AppliedPosition(metadata.index(), metadata.term(), metadata.confState(), firstMembers);
        try {
            applyPause.replaceState(() -> {
                stateMachine.bootstrap(first);
                return first;
            });
        } catch (IOException e) {
            throw new UncheckedIOException("can't write the cluster's initial state", e);
        }
        log.append(append.hardState(), List.of());
        log.installSnapshot(metadata);
        log.sync();
    }

    /** Finishes an installation that a crash has interrupted, and lets the state stand in for damaged entries. */
    public void recover() {
        try {
            Optional<SnapshotStore.Marker> marker = files.marker();
            if (marker.isPresent()) {
                recover(marker.get());
                files.deleteMarker();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("can't finish the installation of a snapshot", e);
        }
        StateMachine.AppliedPosition applied = stateMachine.applied();
        if (log.hasLost(applied.index(), applied.term())) {
            if (!stateFile.makeDurable()) {
                throw new IllegalStateException("can't sync the database, which has entries that the log has lost."
                        + " Free some disk space, close other programs that read the file, and start again");
            }
            restartLog(new SnapshotMetadata(applied.confState(), applied.index(), applied.term()));
            logger.info("the database has the log's lost entries up to {}; continuing from there", applied.index());
        }
    }

    private void recover(SnapshotStore.Marker marker) throws IOException {
        Path received = files.received(marker.index(), marker.term());
        StateMachine.AppliedPosition applied = stateMachine.applied();
        if (files.has(received) && applied.index() < marker.index()) {
            applied = stateFile.replaceWith(received);
        }
        if (applied.index() != marker.index() || applied.term() != marker.term()) {
            logger.warn(
                    "the snapshot at index {} was not fully installed before a crash; requesting a new one",
                    marker.index());
            return;
        }
        restartLog(new SnapshotMetadata(applied.confState(), applied.index(), applied.term()));
        logger.info("finished installing the snapshot at index {}", marker.index());
    }

    private void restartLog(SnapshotMetadata metadata) {
        boolean restarted = log.firstIndex() == metadata.index() + 1 && log.term(metadata.index()) == metadata.term();
        if (!restarted) {
            log.installSnapshot(metadata);
            log.sync();
        }
    }

    /**
     * Saves the index that this node's log must reach before it may vote; on disk when this returns. See {@link
     * ClusterBootstrap}.
     */
    public void saveLeastIndexToVote(long index) {
        try {
            files.saveLeastIndexToVote(index);
        } catch (IOException e) {
            throw new UncheckedIOException("can't save the log index at which this node may vote again", e);
        }
    }
}
