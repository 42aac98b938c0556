package io.lightraft.node.snapshot;

import io.lightraft.raft.api.SnapshotMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The part of {@link SnapshotFiles} that receives and installs snapshots. The simulation has one in memory. */
public interface SnapshotStore {

    /** Names the snapshot that is being installed. */
    record Marker(long index, long term) {}

    Path directory();

    /** The file of a snapshot that a leader has sent. */
    Path received(long index, long term);

    boolean has(Path file);

    /** Syncs a written file, and renames it to its final name. */
    void complete(Path unfinished, Path file) throws IOException;

    void delete(Path file) throws IOException;

    /** Notes that this snapshot is being installed. The note is on disk when it returns. */
    void writeMarker(SnapshotMetadata metadata) throws IOException;

    Optional<Marker> marker() throws IOException;

    void deleteMarker() throws IOException;

    /** Records that the snapshot at this index was installed. */
    void installed(long index);

    /** Whether this snapshot, or a newer one, was installed since the start. */
    boolean isInstalled(long index);

    /**
     * Saves the index that this node's log must reach before it may vote; on disk when this returns. See {@code
     * ClusterBootstrap}.
     */
    void saveLeastIndexToVote(long index) throws IOException;
}
