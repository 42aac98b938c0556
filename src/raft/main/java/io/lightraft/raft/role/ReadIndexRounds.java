package io.lightraft.raft.role;

import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.api.ReadState;
import io.lightraft.raft.quorum.JointConfig;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds reads back until a majority has confirmed that this node still leads (thesis §6.4). Each read is a round of its
 * own, numbered from 1 in every term. A heartbeat names the newest round; its answer confirms that round and all before it,
 * but none that began after the heartbeat was sent.
 */
final class ReadIndexRounds {

    /** A read from node {@code from}, with the commit index at the time it arrived. */
    private record Read(long from, String context, long index) {}

    private final ServerState state;
    private final LogReplication replicator;

    /** Reads that came before an entry of this term was committed. */
    private List<Message.ReadIndex> early = new ArrayList<>();

    private final Deque<Read> waiting = new ArrayDeque<>();
    private final Map<Long, Long> ackedRounds = new HashMap<>();
    private long confirmedRounds;

    ReadIndexRounds(ServerState state, LogReplication replicator) {
        this.state = state;
        this.replicator = replicator;
    }

    /**
     * Starts a round for a read. Until a new leader has committed an entry itself, it does not know how far its
     * predecessor had committed. So reads wait for that first (thesis §6.4, step 1).
     */
    void add(Message.ReadIndex read) {
        long committed = state.log.committed();
        if (!state.log.matches(committed, state.term())) {
            early.add(read);
            return;
        }
        Read confirmable = new Read(read.from(), read.context(), committed);
        boolean decidesAlone = state.tracker.voters().isOnly(state.id());
        if (decidesAlone || state.config.has(Feature.LEASE_BASED_READS)) {
            answer(confirmable);
            return;
        }
        waiting.addLast(confirmable);
        ackedRounds.put(state.id(), newestRound());
        replicator.broadcastHeartbeat(heartbeatContext());
    }

    /** Starts the reads that waited for the first commit of this term. Called when the commit index advances. */
    void onCommitted() {
        List<Message.ReadIndex> reads = early;
        early = new ArrayList<>();
        reads.forEach(this::add);
    }

    /** Returns the context for a heartbeat: the number of the newest round, or an empty string if no read waits. */
    String heartbeatContext() {
        return waiting.isEmpty() ? "" : Long.toString(newestRound());
    }

    /**
     * Records a heartbeat response.
     *
     * @param context the context of the heartbeat that it answers
     */
    void ack(long from, String context) {
        ackedRounds.merge(from, parse(context), Math::max);
        answerConfirmed();
    }

    /** Answers the reads that a majority has confirmed by now. */
    void answerConfirmed() {
        JointConfig voters = state.tracker.voters();
        long confirmed = Math.min(voters.committedIndex(id -> ackedRounds.getOrDefault(id, 0L)), newestRound());
        while (confirmedRounds < confirmed) {
            confirmedRounds++;
            answer(waiting.removeFirst());
        }
    }

    private void answer(Read read) {
        if (read.from() == state.id()) {
            state.outbox.confirmRead(new ReadState(read.index(), read.context()));
        } else {
            state.outbox.send(
                    new Message.ReadIndexResponse(state.id(), read.from(), state.term(), read.index(), read.context()));
        }
    }

    private long newestRound() {
        return confirmedRounds + waiting.size();
    }

    private static long parse(String context) {
        try {
            return Long.parseLong(context);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
