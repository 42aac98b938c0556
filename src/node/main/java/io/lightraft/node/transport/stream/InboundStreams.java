package io.lightraft.node.transport.stream;

import io.lightraft.common.NodeId;
import io.lightraft.node.transport.peer.PeerRefusedException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The streams that peers send to this node: at most one for each peer and lane, and all from the same process of that
 * peer. Of two streams the one with the higher epoch wins, not the one that arrived last, as a process that was paused
 * may still read old streams. A second process with the same index is refused while the first is heard from.
 * Thread-safe.
 */
public final class InboundStreams {

    private final Map<Long, Sender> senders = new HashMap<>();
    private final long timeoutNanos;

    /** The streams of one peer's process. */
    private static final class Sender {
        private final UUID incarnation;
        private final Map<Lane, InboundStream> live = new EnumMap<>(Lane.class);
        private final Map<Lane, Long> lastEpochs = new EnumMap<>(Lane.class);

        Sender(UUID incarnation) {
            this.incarnation = incarnation;
        }
    }

    /**
     * Creates an empty set of streams.
     *
     * @param timeoutMillis a process counts as gone after it has been silent this long
     */
    public InboundStreams(long timeoutMillis) {
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    }

    /**
     * Accepts a stream, and ends the streams that it replaces.
     *
     * @throws PeerRefusedException if there has been a newer stream, or another process runs as the same node
     */
    public void open(InboundStream stream) throws PeerRefusedException {
        // Outside the lock: supersede waits for a delivery in progress, which must not hold up other peers' streams.
        register(stream).forEach(InboundStream::supersede);
    }

    /** Registers a stream, and returns the streams that it replaces. */
    private synchronized List<InboundStream> register(InboundStream stream) throws PeerRefusedException {
        StreamHead head = stream.head();
        List<InboundStream> replaced = new ArrayList<>();
        Sender sender = senders.computeIfAbsent(head.from(), id -> new Sender(head.incarnation()));
        if (!sender.incarnation.equals(head.incarnation())) {
            checkGone(sender, head);
            replaced.addAll(sender.live.values());
            sender = new Sender(head.incarnation());
            senders.put(head.from(), sender);
        }
        if (head.epoch() <= sender.lastEpochs.getOrDefault(head.lane(), Long.MIN_VALUE)) {
            throw PeerRefusedException.staleStream();
        }
        sender.lastEpochs.put(head.lane(), head.epoch());
        InboundStream older = sender.live.put(head.lane(), stream);
        if (older != null) {
            replaced.add(older);
        }
        return replaced;
    }

    public synchronized void closed(InboundStream stream) {
        Sender sender = senders.get(stream.head().from());
        if (sender != null) {
            sender.live.remove(stream.head().lane(), stream);
        }
    }

    /** Ends the streams of a peer that was removed or has moved. A peer that has moved will open new ones. */
    public void drop(long id) {
        Sender sender;
        synchronized (this) {
            sender = senders.remove(id);
        }
        if (sender != null) {
            sender.live.values().forEach(InboundStream::supersede);
        }
    }

    private void checkGone(Sender sender, StreamHead head) throws PeerRefusedException {
        for (InboundStream other : sender.live.values()) {
            if (other.silentNanos() < timeoutNanos) {
                throw new PeerRefusedException(
                        409,
                        "another process is already running as node " + NodeId.ofRaftId(head.from())
                                + ": give each process a unique node index, and stop any machine that was replaced");
            }
        }
    }
}
