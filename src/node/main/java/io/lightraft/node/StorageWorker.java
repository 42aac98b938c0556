package io.lightraft.node;

import io.lightraft.common.DurationStats;
import io.lightraft.node.snapshot.SnapshotInstaller;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the log. It writes everything that is queued, does one fsync, and only then sends the responses that waited
 * for it. Any failure stops the node; nothing is retried.
 */
final class StorageWorker extends Worker<StorageWorker.Task> {

    private static final int MAX_TASKS_PER_SYNC = 256;

    sealed interface Task {}

    record Append(Message.StorageAppend message) implements Task {}

    /** Entries up to {@code index} are not needed any more. */
    record Compact(long index) implements Task {}

    /** See {@link SnapshotInstaller#saveLeastIndexToVote}. */
    record SaveLeastIndexToVote(long leastIndexToVote) implements Task {}

    final DurationStats syncs = new DurationStats();

    private final DurableLog log;
    private final Consumer<List<Message>> release;
    private final SnapshotInstaller installer;
    private HardState written;

    /**
     * Creates a worker for this log.
     *
     * @param release sends responses, to peers or to the core itself, once their writes are durable
     */
    StorageWorker(DurableLog log, Consumer<List<Message>> release, SnapshotInstaller installer) {
        super(MAX_TASKS_PER_SYNC);
        this.log = log;
        this.release = release;
        this.installer = installer;
        this.written = log.initialHardState();
    }

    @Override
    void work(List<Task> tasks) throws InterruptedException {
        boolean mustSync = false;
        List<Message> responses = new ArrayList<>();
        for (Task task : tasks) {
            switch (task) {
                case Compact compact -> {
                    log.compactTo(compact.index());
                    mustSync = true;
                }
                case Append append -> {
                    mustSync |= write(append.message());
                    responses.addAll(append.message().responses());
                }
                case SaveLeastIndexToVote admission -> installer.saveLeastIndexToVote(admission.leastIndexToVote());
            }
        }
        if (mustSync) {
            long start = System.nanoTime();
            log.sync();
            syncs.add(System.nanoTime() - start);
        }
        release.accept(responses);
    }

    /** Writes one append. Returns whether the log must be synced before its responses are sent. */
    private boolean write(Message.StorageAppend append) throws InterruptedException {
        if (!append.snapshot().isEmpty()) {
            installer.install(append);
        }
        HardState hardState = append.hardState();
        boolean mustSync = !append.entries().isEmpty() || isPromise(hardState);
        if (!hardState.isEmpty()) {
            written = hardState;
        }
        log.append(hardState, append.entries());
        return mustSync;
    }

    /**
     * Whether the term or vote has changed. A commit index alone promises nothing, and may go to disk with the next
     * batch.
     */
    private boolean isPromise(HardState hardState) {
        return !hardState.isEmpty() && (hardState.term() != written.term() || hardState.vote() != written.vote());
    }
}
