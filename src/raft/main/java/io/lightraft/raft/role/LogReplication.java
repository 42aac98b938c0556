package io.lightraft.raft.role;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.log.EntrySizes;
import io.lightraft.raft.log.Invariant;
import io.lightraft.raft.log.LogStorage;
import io.lightraft.raft.log.RaftLog;
import io.lightraft.raft.tracker.Progress;
import io.lightraft.raft.tracker.ProgressState;
import java.util.List;
import java.util.function.LongConsumer;

/** Sends the leader's appends, heartbeats and snapshots to its peers (Raft §5.3, §7). */
final class LogReplication {

    /**
     * Keeps probes small. A probe finds out where the logs match, and is resent with each heartbeat, even to a peer
     * that is merely slow.
     */
    private static final long MAX_PROBE_BYTES = 64 << 10;

    private final ServerState state;

    LogReplication(ServerState state) {
        this.state = state;
    }

    /** Sends an append to all peers that are not paused, even without new entries: the commit index may be new. */
    void broadcastAppend() {
        forEachPeer(id -> maybeSendAppend(id, true));
    }

    /** Sends all peers the commit index, together with any entries that they still need. */
    void broadcastCommit() {
        forEachPeer(this::sendCommit);
    }

    void sendCommit(long to) {
        Progress peer = state.tracker.progress(to);
        if (peer != null
                && peer.state() == ProgressState.REPLICATE
                && peer.nextIndex() == state.log.lastIndex() + 1 // all entries were sent to it
                && state.config.has(Feature.QUIET_COMMITS)) {
            long index = state.log.committed();
            state.outbox.send(new Message.Committed(state.id(), to, 0, state.log.termAt(index), index));
            peer.sentCommit(index);
        } else {
            maybeSendAppend(to, true);
        }
    }

    void forEachPeer(LongConsumer action) {
        for (long id : state.tracker.progress().keySet()) {
            if (id != state.id()) {
                action.accept(id);
            }
        }
    }

    /** Sends appends to a peer until there are no more entries, or its window is full. */
    void sendAllEntries(long to) {
        boolean sent = true;
        while (sent) {
            sent = maybeSendAppend(to, false);
        }
    }

    void broadcastHeartbeat(String context) {
        state.tracker.progress().forEach((id, peer) -> {
            if (id != state.id()) {
                // A follower commits only up to where its log is known to match.
                long commit = Math.min(peer.matchIndex(), state.log.committed());
                state.outbox.send(new Message.Heartbeat(state.id(), id, state.term(), commit, context));
                peer.sentCommit(commit);
            }
        });
    }

    /**
     * Sends an append, or a snapshot if the entries were compacted.
     *
     * @param evenIfEmpty whether to send an append without entries, to carry the commit index or to probe
     * @return whether something was sent
     */
    boolean maybeSendAppend(long to, boolean evenIfEmpty) {
        Progress peer = state.tracker.progress(to);
        if (peer == null || peer.isPaused()) {
            return false;
        }
        long prevIndex = peer.nextIndex() - 1;
        long prevTerm = state.log.termAt(prevIndex);
        if (prevTerm == RaftLog.UNKNOWN_TERM) {
            return maybeSendSnapshot(to, peer);
        }
        List<Entry> entries = List.of();
        // If the window is full, send an empty append. The peer rejects it if the appends in flight were lost.
        boolean probe = peer.state() != ProgressState.REPLICATE;
        if (probe || !peer.isInflightFull()) {
            long maxBytes = state.config.limits().maxSizePerMessageBytes();
            try {
                entries = state.log.entries(peer.nextIndex(), probe ? Math.min(maxBytes, MAX_PROBE_BYTES) : maxBytes);
            } catch (LogStorage.CompactedException e) {
                return evenIfEmpty && maybeSendSnapshot(to, peer);
            } catch (LogStorage.TemporarilyUnavailableException e) {
                return false;
            }
        }
        if (entries.isEmpty() && !evenIfEmpty) {
            return false;
        }
        long commit = state.log.committed();
        state.outbox.send(
                new Message.AppendEntries(state.id(), to, state.term(), prevTerm, prevIndex, entries, commit));
        peer.sentEntries(entries.size(), EntrySizes.payloadBytes(entries));
        peer.sentCommit(commit);
        return true;
    }

    private boolean maybeSendSnapshot(long to, Progress peer) {
        // Don't send a snapshot to a peer that has been silent.
        if (!peer.isRecentActive()) {
            return false;
        }
        Snapshot snapshot;
        try {
            snapshot = state.log.snapshot();
        } catch (LogStorage.TemporarilyUnavailableException e) {
            return false;
        }
        Invariant.check(!snapshot.isEmpty(), "the log was compacted, but there is no snapshot to send to Raft id ", to);
        peer.becomeSnapshot(snapshot.metadata().index());
        state.outbox.send(new Message.InstallSnapshot(state.id(), to, state.term(), snapshot));
        return true;
    }
}
