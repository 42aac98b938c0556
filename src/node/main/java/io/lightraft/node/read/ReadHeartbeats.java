package io.lightraft.node.read;

import io.lightraft.raft.api.Message;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Sends the heartbeats that confirm reads at once only to the peers that made the majority last time. The others get the
 * latest one with the next tick, so they take over if one of those is slow. To the core that is a delay or a loss in the
 * network, so safety doesn't depend on it. Owned by the raft loop.
 */
public final class ReadHeartbeats {

    private final Consumer<Message> send;
    private final Map<Long, Message.Heartbeat> held = new LinkedHashMap<>();

    /** The peers that get heartbeats at once; empty for all. */
    private Set<Long> preferred = Set.of();

    /** The context of the latest round, and who has answered it. */
    private String round = "";

    private final Set<Long> answered = new HashSet<>();

    public ReadHeartbeats(Consumer<Message> send) {
        this.send = send;
    }

    public void send(Message.Heartbeat heartbeat) {
        boolean isNewRound =
                !heartbeat.context().isEmpty() && !heartbeat.context().equals(round);
        if (isNewRound) {
            round = heartbeat.context();
            answered.clear();
        }
        boolean isUrgent = heartbeat.context().isEmpty() || preferred.isEmpty() || preferred.contains(heartbeat.to());
        if (isUrgent) {
            held.remove(heartbeat.to());
            send.accept(heartbeat);
        } else {
            held.put(heartbeat.to(), heartbeat);
        }
    }

    public void received(Message.HeartbeatResponse response) {
        if (response.context().equals(round)) {
            answered.add(response.from());
        }
    }

    /** Notes that a majority has confirmed a read. */
    public void confirmed() {
        preferred = Set.copyOf(answered);
    }

    public void tick() {
        held.values().forEach(send);
        held.clear();
    }
}
