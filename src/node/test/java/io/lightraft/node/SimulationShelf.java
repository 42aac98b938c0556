package io.lightraft.node;

import io.lightraft.node.snapshot.SnapshotStore;
import io.lightraft.raft.api.SnapshotMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A simulated snapshot directory. Writes are durable at once, and the process may die at any step. */
final class SimulationShelf implements SnapshotStore {

    private static final Path DIRECTORY = Path.of("snapshots");

    /** Thrown to simulate the death of the process. */
    static final class Death extends RuntimeException {}

    private final Map<Path, SimulationState.Version> files = new TreeMap<>();
    private @Nullable Marker marker;
    private long installedIndex;
    private long leastIndexToVote;
    private int stepsUntilDeath = Integer.MAX_VALUE;
    private boolean lastStepIsDone;
    private Runnable beforeInstallation = () -> {};

    /** Opens the directory as a starting process does, deleting the files that no installation needs. */
    void open() {
        stepsUntilDeath = Integer.MAX_VALUE;
        installedIndex = 0;
        Marker needed = marker;
        files.keySet().removeIf(file -> needed == null || !file.equals(received(needed.index(), needed.term())));
    }

    /** Simulates the loss of the disk. */
    void empty() {
        files.clear();
        marker = null;
        leastIndexToVote = 0;
    }

    @Override
    public void saveLeastIndexToVote(long index) {
        leastIndexToVote = index;
    }

    long leastIndexToVote() {
        return leastIndexToVote;
    }

    void beforeInstallation(Runnable action) {
        beforeInstallation = action;
    }

    /**
     * Makes the process die after a number of steps.
     *
     * @param done whether the step at which the process dies still reaches the disk
     */
    void dieAfter(int steps, boolean done) {
        stepsUntilDeath = steps;
        lastStepIsDone = done;
    }

    void step(Runnable change) {
        boolean dies = stepsUntilDeath-- <= 0;
        if (!dies || lastStepIsDone) {
            change.run();
        }
        if (dies) {
            throw new Death();
        }
    }

    void write(Path file, SimulationState.Version content) {
        files.put(file, content);
    }

    SimulationState.Version read(Path file) throws IOException {
        SimulationState.Version content = files.get(file);
        if (content == null) {
            throw new IOException("there is no " + file);
        }
        return content;
    }

    void erase(Path file) {
        files.remove(file);
    }

    @Override
    public Path directory() {
        return DIRECTORY;
    }

    @Override
    public Path received(long index, long term) {
        return DIRECTORY.resolve("received-" + index + "-" + term);
    }

    @Override
    public boolean has(Path file) {
        return files.containsKey(file);
    }

    @Override
    public void complete(Path unfinished, Path file) throws IOException {
        files.put(file, read(unfinished));
        files.remove(unfinished);
    }

    @Override
    public void delete(Path file) {
        files.remove(file);
    }

    @Override
    public void writeMarker(SnapshotMetadata metadata) {
        beforeInstallation.run();
        step(() -> marker = new Marker(metadata.index(), metadata.term()));
    }

    @Override
    public Optional<Marker> marker() {
        return Optional.ofNullable(marker);
    }

    @Override
    public void deleteMarker() {
        step(() -> marker = null);
    }

    @Override
    public void installed(long index) {
        installedIndex = index;
    }

    @Override
    public boolean isInstalled(long index) {
        return index <= installedIndex;
    }
}
