package io.lightraft.raft;

import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftConfig;
import io.lightraft.raft.api.ReadState;
import io.lightraft.raft.api.Ready;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.log.Invariant;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A core with asynchronous storage writes, its two workers, and a state machine that lists the commands it was given.
 * Either worker can be stalled; a crash loses what the storage worker had not written.
 */
public final class TestNode {

    final long id;
    final MemoryLogStorage storage = new MemoryLogStorage();
    public final List<ReadState> reads = new ArrayList<>();
    public final List<String> roleChanges = new ArrayList<>();
    private final UnaryOperator<RaftConfig> settings;
    private final Deque<Message.StorageAppend> appendQueue = new ArrayDeque<>();
    private final Deque<Message.StorageApply> applyQueue = new ArrayDeque<>();
    private List<String> applied = new ArrayList<>();
    private Snapshot state;
    private boolean storageStalled;
    private boolean applyStalled;
    private Raft raft;
    private int starts;

    TestNode(long id, ConfState membership, UnaryOperator<RaftConfig> settings) {
        this.id = id;
        this.settings = settings;
        state = new Snapshot(new SnapshotMetadata(membership, 0, 0), new byte[0]);
        start();
    }

    Raft raft() {
        return raft;
    }

    private void start() {
        RaftConfig config = RaftConfig.production(
                id, 10, 1, state.metadata().index(), state.metadata().confState(), 1000L * starts++);
        raft = new Raft(
                settings.apply(config),
                storage,
                (from, to, term, reason) -> roleChanges.add(term + " " + from + "->" + to + " " + reason));
    }

    /** Crashes and restarts the node, losing all that is only in memory. The state machine keeps what it applied. */
    public void crashAndRestart() {
        appendQueue.clear();
        applyQueue.clear();
        reads.clear();
        storageStalled = false;
        applyStalled = false;
        start();
    }

    public void stallStorage(boolean stalled) {
        storageStalled = stalled;
    }

    public void stallApply(boolean stalled) {
        applyStalled = stalled;
    }

    /** Does all pending work, and returns the messages for other nodes. */
    List<Message> work() {
        List<Message> sent = new ArrayList<>();
        boolean busy = true;
        while (busy) {
            busy = handleReady(sent);
            busy |= store(sent);
            busy |= apply(sent);
        }
        return sent;
    }

    boolean handleReady(List<Message> sent) {
        if (!raft.hasReady()) {
            return false;
        }
        Ready ready = raft.ready();
        reads.addAll(ready.readStates());
        for (Message message : ready.messages()) {
            if (message instanceof Message.StorageAppend append) {
                appendQueue.add(append);
            } else if (message instanceof Message.StorageApply apply) {
                applyQueue.add(apply);
            } else {
                sent.add(message);
            }
        }
        return true;
    }

    /** The storage worker does its oldest piece of work. */
    boolean store(List<Message> sent) {
        if (storageStalled || appendQueue.isEmpty() || snapshotWaitsForApplying()) {
            return false;
        }
        Message.StorageAppend work = appendQueue.remove();
        storage.save(work.hardState());
        if (!work.snapshot().isEmpty()) {
            install(work.snapshot());
        }
        storage.append(work.entries());
        respond(work.responses(), sent);
        return true;
    }

    /** As in a real node, the state is replaced only after the entries that were handed out before. */
    private boolean snapshotWaitsForApplying() {
        return !appendQueue.element().snapshot().isEmpty() && !applyQueue.isEmpty();
    }

    private void install(Snapshot snapshot) {
        storage.install(snapshot);
        state = snapshot;
        applied = new ArrayList<>(List.of(new String(snapshot.data(), StandardCharsets.UTF_8).split("\n")));
        applied.removeIf(String::isEmpty);
    }

    /** The apply worker does its oldest piece of work. */
    boolean apply(List<Message> sent) {
        if (applyStalled || applyQueue.isEmpty()) {
            return false;
        }
        Message.StorageApply work = applyQueue.remove();
        for (Entry entry : work.entries()) {
            Invariant.check(entry.index() == state.metadata().index() + 1, "applied out of order: ", entry);
            ConfState membership = state.metadata().confState();
            if (entry.type() != EntryType.NORMAL) {
                membership = raft.applyConfChange(ConfChange.decode(entry));
            } else if (entry.data().length > 0) {
                applied.add(new String(entry.data(), StandardCharsets.UTF_8));
            }
            state = new Snapshot(
                    new SnapshotMetadata(membership, entry.index(), entry.term()),
                    String.join("\n", applied).getBytes(StandardCharsets.UTF_8));
        }
        respond(work.responses(), sent);
        return true;
    }

    private void respond(List<Message> responses, List<Message> sent) {
        for (Message response : responses) {
            if (response.to() == id) {
                raft.step(response);
            } else {
                sent.add(response);
            }
        }
    }

    /** Compacts the log up to the applied index. Followers that need the dropped entries get a snapshot. */
    public void compact() {
        storage.offer(state);
        storage.compactTo(state.metadata().index());
    }

    public List<String> applied() {
        return applied;
    }

    /** The terms of all entries on disk. */
    List<Long> storedTerms() {
        return storage.all().stream().map(Entry::term).toList();
    }

    public ConfState membership() {
        return state.metadata().confState();
    }
}
