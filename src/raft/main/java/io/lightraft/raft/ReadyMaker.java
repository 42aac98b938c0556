package io.lightraft.raft;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Message.StorageAppend;
import io.lightraft.raft.api.Message.StorageAppendResponse;
import io.lightraft.raft.api.Message.StorageApply;
import io.lightraft.raft.api.Message.StorageApplyResponse;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.api.Ready;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.log.UnstableLog;
import io.lightraft.raft.role.ServerState;
import java.util.List;

/** Collects what the node has to do next into a {@link Ready}. Nothing is handed out twice. */
final class ReadyMaker {

    private final ServerState state;
    private final UnstableLog unstable;
    private HardState lastHardState;

    ReadyMaker(ServerState state) {
        this.state = state;
        unstable = state.log.unstable;
        lastHardState = state.hardState();
    }

    boolean hasReady() {
        return !state.outbox.isEmpty()
                || unstable.hasNextEntries()
                || !unstable.nextSnapshot().isEmpty()
                || state.log.hasNextCommitted()
                || isHardStateDue();
    }

    private boolean isHardStateDue() {
        HardState now = state.hardState();
        boolean promise = now.term() != lastHardState.term() || now.vote() != lastHardState.vote();
        return promise || (!state.config.has(Feature.QUIET_COMMITS) && now.commit() != lastHardState.commit());
    }

    Ready next() {
        List<Message> messages = state.outbox.takeMessages();
        List<Entry> committed = state.log.nextCommitted();
        append(messages);
        if (!committed.isEmpty()) {
            Message applied = new StorageApplyResponse(Message.APPLY_THREAD, state.id(), 0, committed);
            messages.add(new StorageApply(state.id(), Message.APPLY_THREAD, 0, committed, List.of(applied)));
            state.log.acceptApplying(committed);
        }
        return new Ready(state.outbox.takeReadStates(), messages);
    }

    private void append(List<Message> messages) {
        HardState hardState = state.hardState().equals(lastHardState) ? HardState.EMPTY : state.hardState();
        List<Entry> entries = unstable.nextEntries();
        Snapshot snapshot = unstable.nextSnapshot();
        List<Message> responses = state.outbox.takePromises();
        if (!isHardStateDue() && entries.isEmpty() && snapshot.isEmpty() && responses.isEmpty()) {
            return;
        }
        // This goes after the promises, so the leader counts its own entries while their terms are still in memory.
        if (unstable.hasEntries() || !snapshot.isEmpty()) {
            responses.add(stored(snapshot));
        }
        messages.add(new StorageAppend(
                state.id(), Message.APPEND_THREAD, hardState.term(), hardState, entries, snapshot, responses));
        lastHardState = state.hardState();
        unstable.acceptInProgress();
    }

    /**
     * Builds the response that the storage worker sends back after this write. It names the last entry of the whole
     * log, even if this write has no entries, and carries the current term.
     *
     * <p>The core ignores a response from an older term: the entries may have been overwritten and written again since,
     * with that other write still in progress (the ABA problem). Every new term causes a write, and its response then
     * covers the entries whose own responses were ignored.
     */
    private StorageAppendResponse stored(Snapshot snapshot) {
        boolean entries = unstable.hasEntries();
        return new StorageAppendResponse(
                Message.APPEND_THREAD,
                state.id(),
                state.term(),
                entries ? state.log.lastTerm() : 0,
                entries ? state.log.lastIndex() : 0,
                snapshot);
    }
}
