package io.lightraft.node.health;

import io.lightraft.common.Disks;
import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.snapshot.SnapshotFiles;
import io.lightraft.node.transport.frame.Frame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node knows against its own state, also after a restart: that it is an unconfirmed copy, that it differs from
 * another node's and nobody can tell which is right, or that it is damaged. Thread-safe.
 */
public final class StateRecord {

    private static final Logger log = LoggerFactory.getLogger(StateRecord.class);

    private final @Nullable Path directory;
    private final Note copy;
    final Note dispute;
    final Note damage;

    /** When the content was last hashed for a comparison, or else first used. */
    final Note compared;

    /** How often the state was replaced since the start. Guarded by this. */
    private int generation;

    private StateRecord(@Nullable Path directory) {
        this.directory = directory;
        copy = new Note(directory, SnapshotFiles.UNCONFIRMED);
        dispute = new Note(directory, SnapshotFiles.DISPUTED);
        damage = new Note(directory, SnapshotFiles.DAMAGED);
        compared = new Note(directory, SnapshotFiles.COMPARED);
    }

    public static StateRecord in(SnapshotFiles files) {
        return new StateRecord(files.directory());
    }

    static StateRecord inMemory() {
        return new StateRecord(null);
    }

    Frame.Witness witness() {
        if (damage.get().isPresent()) {
            return Frame.Witness.DAMAGED;
        }
        return copy.get().isPresent() ? Frame.Witness.COPY : Frame.Witness.INDEPENDENT;
    }

    /**
     * Call it before the state is replaced by another node's, so that no crash leaves a copy with a vote. A disputed
     * state may be the only right one, and is saved for the operator.
     */
    public void beforeReplacing(StateFile state) throws IOException {
        if (directory != null && dispute.get().isPresent()) {
            keep(state, directory.resolve(SnapshotFiles.REPLACED));
        }
        markCopy();
    }

    void markCopy() throws IOException {
        synchronized (this) {
            generation++;
            copy.set(Optional.of("the database is a copy that no comparison has confirmed yet"));
        }
        copy.save();
    }

    private void keep(StateFile state, Path kept) throws IOException {
        Path unfinished = Path.of(kept + ".part");
        try {
            state.copyTo(unfinished);
            Disks.publish(unfinished, kept);
        } catch (IOException e) {
            throw new IOException(
                    "can't save this node's disputed database before it is replaced: " + e.getMessage()
                            + ". To give it up, delete " + kept.resolveSibling(SnapshotFiles.DISPUTED),
                    e);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        log.warn("this node's database differed from another node's, and is being replaced; it was saved as {}", kept);
        dispute.set(Optional.empty());
        dispute.save();
    }

    synchronized int generation() {
        return generation;
    }

    /** Gives the state its vote, unless it was replaced since the given {@link #generation}. */
    synchronized void confirm(int comparedGeneration) {
        if (comparedGeneration == generation && copy.get().isPresent()) {
            copy.set(Optional.empty());
            log.info("a comparison has confirmed the copy of the database that this node received");
        }
    }
}
