package io.lightraft.raft;

import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftConfig;
import io.lightraft.raft.api.RaftListener;
import io.lightraft.raft.api.Ready;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.raft.confchange.ConfChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** One node: a core, a log, and a state machine that concatenates all commands and keeps a snapshot at every index. */
final class InteractionNode {

    final Raft raft;
    final RaftConfig config;
    final MemoryLogStorage storage;
    final Deque<Message.StorageAppend> appendWork = new ArrayDeque<>();
    final Deque<Message.StorageApply> applyWork = new ArrayDeque<>();
    private final List<Snapshot> history = new ArrayList<>();
    final boolean async;
    private String lastRole;
    private HardState lastHardState;

    /**
     * Creates a node.
     *
     * @param async whether workers store and apply when a command tells them to; otherwise each Ready does both
     */
    InteractionNode(RaftConfig config, MemoryLogStorage storage, Snapshot start, boolean async) {
        this.config = config;
        this.storage = storage;
        remember(start);
        this.async = async;
        raft = new Raft(config, storage, RaftListener.NONE);
        lastRole = role();
        lastHardState = storage.initialHardState();
    }

    private String role() {
        return "Lead:" + raft.leaderId() + " State:" + Describe.role(raft.role()) + "\n";
    }

    boolean hasReady() {
        return raft.hasReady() || !role().equals(lastRole);
    }

    InteractionReady ready() {
        Ready ready = raft.ready();
        List<Message> messages = new ArrayList<>();
        List<Message> answers = new ArrayList<>();
        HardState hardState = HardState.EMPTY;
        List<Entry> entries = List.of();
        Snapshot snapshot = Snapshot.EMPTY;
        List<Entry> committed = List.of();
        for (Message message : ready.messages()) {
            if (message instanceof Message.StorageAppend append) {
                hardState = append.hardState();
                entries = append.entries();
                snapshot = append.snapshot();
                answers.addAll(append.responses());
            } else if (message instanceof Message.StorageApply apply) {
                committed = apply.entries();
                answers.addAll(apply.responses());
            }
            if (async || message.to() != Message.APPEND_THREAD && message.to() != Message.APPLY_THREAD) {
                messages.add(message);
            }
        }
        if (async) {
            answers.clear();
        }
        answers.stream().filter(answer -> answer.to() != id()).forEach(messages::add);
        answers.removeIf(answer -> answer.to() != id());
        boolean promises = !hardState.isEmpty()
                && (hardState.term() != lastHardState.term() || hardState.vote() != lastHardState.vote());
        lastHardState = hardState.isEmpty() ? lastHardState : hardState;
        String roleChange = role().equals(lastRole) ? "" : role();
        lastRole = role();
        return new InteractionReady(
                roleChange,
                hardState,
                ready.readStates(),
                entries,
                snapshot,
                committed,
                messages,
                promises || !entries.isEmpty(),
                answers);
    }

    long id() {
        return config.id();
    }

    Snapshot newestSnapshot() {
        return history.get(history.size() - 1);
    }

    void append(HardState hardState, List<Entry> entries, Snapshot snapshot) {
        if (!hardState.isEmpty()) {
            storage.save(hardState);
        }
        if (!snapshot.isEmpty()) {
            storage.install(snapshot);
            storage.offer(newestSnapshot());
        } else {
            storage.append(entries);
        }
    }

    void apply(List<Entry> entries) {
        for (Entry entry : entries) {
            byte[] update = entry.data();
            ConfState confState = newestSnapshot().metadata().confState();
            if (entry.type() != EntryType.NORMAL) {
                ConfChange change = ConfChange.decode(entry);
                update = change.context();
                confState = raft.applyConfChange(change);
            }
            byte[] before = newestSnapshot().data();
            byte[] after = Arrays.copyOf(before, before.length + update.length);
            System.arraycopy(update, 0, after, before.length, update.length);
            remember(new Snapshot(new SnapshotMetadata(confState, entry.index(), entry.term()), after));
        }
    }

    /** Records a snapshot. Followers are sent the newest one. */
    private void remember(Snapshot snapshot) {
        history.add(snapshot);
        storage.offer(snapshot);
    }
}
