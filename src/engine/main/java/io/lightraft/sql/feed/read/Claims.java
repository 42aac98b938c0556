package io.lightraft.sql.feed.read;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReplicaException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Decides which reader holds the name of a consumer. Only the leader knows, and only in memory, so a new leader accepts
 * the first to ask. Two holders may overlap then, which the position check of {@code PRAGMA consumed} makes safe.
 * Thread-safe.
 */
public final class Claims {

    /** The path at which the leader answers the other nodes. */
    public static final String PATH = "/raft/claim";

    static final Duration LIFETIME = Duration.ofSeconds(15);

    private static final Logger log = LoggerFactory.getLogger(Claims.class);

    /** Short, so that a call to a leader that has died is soon repeated with its successor. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private record Request(String consumer, String holder, boolean release) {}

    private enum Answer {
        GRANTED,
        TAKEN,
        NO_LEADER
    }

    private record Claim(String holder, long renewedNanos) {}

    private final Supplier<Leadership> leadership;
    private final PeerCalls peers;
    private final LongSupplier nanoTime;
    private final Map<String, Claim> held = new HashMap<>();

    /** When each recent release came. A read that its holder cancelled may still arrive, and must not claim again. */
    private final Map<Request, Long> released = new HashMap<>();

    private long term;

    /** @param peers sends requests to {@link #PATH} */
    public Claims(Supplier<Leadership> leadership, PeerCalls peers, LongSupplier nanoTime) {
        this.leadership = leadership;
        this.peers = peers;
        this.nanoTime = nanoTime;
    }

    /** Takes or renews a claim. Returns false if somebody else holds the name. */
    boolean claim(String consumer, String holder, Duration timeout) {
        Deadline deadline = Deadline.in(timeout);
        while (true) {
            Answer answer = ask(new Request(consumer, holder, false));
            if (answer != Answer.NO_LEADER) {
                return answer == Answer.GRANTED;
            }
            if (deadline.hasPassed() || Thread.currentThread().isInterrupted()) {
                throw new ReplicaException.NoLeader("no leader answered, so the consumer name " + consumer
                        + " can't be reserved for this reader. Retry, or use another node.");
            }
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    /** Ends a claim if this holder has it. If the leader can't be reached, the claim expires by itself. */
    void release(String consumer, String holder) {
        ask(new Request(consumer, holder, true));
    }

    /** Answers another node. */
    public byte[] handle(byte[] json) throws IOException {
        try {
            return JsonMapper.shared()
                    .writeValueAsBytes(decide(JsonMapper.shared().readValue(json, Request.class)));
        } catch (JacksonException e) {
            throw new IOException("invalid JSON in a request to reserve a consumer name", e);
        }
    }

    private Answer ask(Request request) {
        Leadership now = leadership.get();
        NodeId leader = now.leaderId();
        if (now.isLeader() || leader == null) {
            return decide(request);
        }
        try {
            byte[] answer = peers.call(leader, JsonMapper.shared().writeValueAsBytes(request), CALL_TIMEOUT);
            return JsonMapper.shared().readValue(answer, Answer.class);
        } catch (IOException | JacksonException e) {
            log.debug("Node {} did not answer a request to reserve a consumer name: {}", leader, e.toString());
            return Answer.NO_LEADER;
        }
    }

    private synchronized Answer decide(Request request) {
        Leadership now = leadership.get();
        if (!now.isLeader()) {
            return Answer.NO_LEADER;
        }
        if (now.term() != term) {
            held.clear();
            term = now.term();
        }
        long nanos = nanoTime.getAsLong();
        held.values().removeIf(claim -> nanos - claim.renewedNanos > LIFETIME.toNanos());
        released.values().removeIf(since -> nanos - since > LIFETIME.toNanos());
        if (request.release) {
            released.put(request, nanos);
        }
        Claim current = held.get(request.consumer);
        if (current != null && !current.holder.equals(request.holder)) {
            return Answer.TAKEN;
        }
        if (request.release) {
            held.remove(request.consumer);
        } else if (!released.containsKey(new Request(request.consumer, request.holder, true))) {
            held.put(request.consumer, new Claim(request.holder, nanos));
        }
        return Answer.GRANTED;
    }
}
