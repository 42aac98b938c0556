package io.lightraft.sql.transaction;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.Replicator;
import java.io.IOException;
import java.time.Duration;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Finds out from the leader whether anybody waits for the transactions of a client of this node. Thread-safe. */
public final class Contention {

    /** Where other nodes send the question. */
    public static final String PATH = "/raft/contention";

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private record Question(String client) {}

    private record Answer(boolean awaited) {}

    private final NodeId self;
    private final Replicator<?> replicator;
    private final TransactionServer here;
    private final PeerCalls peers;

    /** @param peers sends requests to the path {@link #PATH} of another node */
    public Contention(NodeId self, Replicator<?> replicator, TransactionServer here, PeerCalls peers) {
        this.self = self;
        this.replicator = replicator;
        this.here = here;
        this.peers = peers;
    }

    /** Assumes that somebody waits if the leader can't say. */
    public boolean isAwaited(String client) {
        NodeId leader = replicator.leadership().leaderId();
        if (leader == null || leader.equals(self)) {
            return here.isAwaited(self, client);
        }
        try {
            byte[] answer = peers.call(leader, JsonMapper.shared().writeValueAsBytes(new Question(client)), TIMEOUT);
            return JsonMapper.shared().readValue(answer, Answer.class).awaited();
        } catch (IOException | JacksonException e) {
            return true;
        }
    }

    /** Answers another node. */
    public byte[] handle(NodeId from, byte[] question) {
        String client = JsonMapper.shared().readValue(question, Question.class).client();
        return JsonMapper.shared().writeValueAsBytes(new Answer(here.isAwaited(from, client)));
    }
}
