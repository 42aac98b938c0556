package io.lightraft.node.transport.stream;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameCodec;
import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.node.transport.peer.Peer;
import io.lightraft.node.transport.peer.TransportConfig;
import io.lightraft.raft.api.Message;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import okhttp3.OkHttpClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to one peer: the senders of the two streams to it, and signs of whether its process lives. Thread-safe.
 */
public final class PeerLink {

    private static final Logger log = LoggerFactory.getLogger(PeerLink.class);
    /**
     * The pauses before the probes of a peer's port. A dying process closes its sockets one after another, so its port
     * may still answer when its stream ends.
     */
    private static final int[] PROBE_PAUSES_MILLIS = {0, 5, 10, 20, 40, 80};

    private static final int PROBE_TIMEOUT_MILLIS = 100;
    /**
     * For this long after a request from one of the peer's clients, commits are sent without delay: the client is
     * likely to ask again, or to read what it wrote.
     */
    private static final long ASKING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Peer peer;
    private final FrameHandler handler;
    private final Map<Lane, StreamSender> senders = new EnumMap<>(Lane.class);
    private final Map<Lane, AtomicLong> heardAt = new EnumMap<>(Lane.class);
    private volatile long askedAt = System.nanoTime();
    private volatile boolean closed;
    private final long receivingNanos;
    private volatile long receivingUntil = System.nanoTime();
    /** Whether a stream of the peer has ended, and there has been no sign of life since. */
    private boolean ended;

    private boolean deathReported;
    private boolean probing;

    public PeerLink(
            Peer peer,
            TransportConfig config,
            OkHttpClient client,
            FrameCodec codec,
            FrameHandler handler,
            LongSupplier epochs) {
        this.peer = peer;
        this.handler = handler;
        receivingNanos = TimeUnit.MILLISECONDS.toNanos(2L * config.electionTimeoutMillis());
        StreamSender.Shared shared = new StreamSender.Shared(config, client, codec, handler, epochs);
        for (Lane lane : Lane.values()) {
            senders.put(lane, new StreamSender(shared, this, lane));
            heardAt.put(lane, new AtomicLong(System.nanoTime()));
        }
    }

    public Peer peer() {
        return peer;
    }

    public void start() {
        senders.values().forEach(StreamSender::start);
    }

    public void send(Frame frame) {
        sender(Lane.of(frame)).send(frame, canWait(frame));
    }

    /** Whether a frame may be held back. Only a commit notice may, and only if the peer's clients aren't waiting. */
    private boolean canWait(Frame frame) {
        return frame instanceof Frame.Raft raft
                && raft.message() instanceof Message.Committed
                && System.nanoTime() - askedAt > ASKING_NANOS;
    }

    /** Notes that the peer has asked for something on behalf of a client. */
    public void asked() {
        askedAt = System.nanoTime();
    }

    /** Runs an action, and then writes the control frames that it has sent to the peer on this thread, if possible. */
    public void sendAfter(Runnable action) {
        sender(Lane.CONTROL).sendAfter(action);
    }

    void delivered(Frame frame) {
        boolean isRead = frame instanceof Frame.Raft raft && raft.message() instanceof Message.ReadIndex;
        if (frame instanceof Frame.Proposals || frame instanceof Frame.LeaseRequest || isRead) {
            asked();
        }
    }

    public void close() {
        closed = true;
        senders.values().forEach(StreamSender::close);
    }

    /** Waits for the senders to end; the timeout is for all of them together. */
    public void join(Duration timeout) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        for (StreamSender sender : senders.values()) {
            sender.join((deadlineNanos - System.nanoTime()) / 1_000_000);
        }
    }

    /** Cancels streams whose sender hangs in a write. Each lane's sender calls this for the other one. */
    void cancelBlocked() {
        senders.values().forEach(StreamSender::cancelIfBlocked);
    }

    /** Notes that something has arrived from the peer on this lane. */
    void heard(Lane lane) {
        clock(lane).set(System.nanoTime());
    }

    /** Notes that more has arrived of a line that has been under way for a while. */
    void heardMore() {
        receivingUntil = System.nanoTime() + receivingNanos;
    }

    /** Whether a large frame is arriving slowly, but steadily. */
    public boolean isReceiving() {
        return receivingUntil - System.nanoTime() > 0;
    }

    long heardAt(Lane lane) {
        return clock(lane).get();
    }

    private AtomicLong clock(Lane lane) {
        return Objects.requireNonNull(heardAt.get(lane));
    }

    /** Notes that the peer is alive, as a stream to or from it was accepted. */
    synchronized void accepted() {
        ended = false;
        deathReported = false;
    }

    /** Called when a stream from the peer was accepted. The peer is up, so this node connects to it now. */
    public void inboundOpened(Lane lane) {
        heard(lane);
        accepted();
        sender(lane).peerOpened();
    }

    /** Called when a stream from the peer broke. Probes whether its port is still open, usually within 0.2 s. */
    public void inboundEnded() {
        synchronized (this) {
            ended = true;
            if (probing) {
                return;
            }
            probing = true;
        }
        try {
            for (int pause : PROBE_PAUSES_MILLIS) {
                Thread.sleep(pause);
                if (!isSuspect()) {
                    return;
                }
                if (isPortClosed()) {
                    portClosed();
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            synchronized (this) {
                probing = false;
            }
        }
    }

    /** The peer's port refused a connection. Together with a stream that ended this means that its process is gone. */
    void portClosed() {
        synchronized (this) {
            if (!isSuspect()) {
                return;
            }
            deathReported = true;
        }
        log.info(
                "Node {} is down: its stream ended and {}:{} refuses connections",
                peer.nodeId(),
                peer.host(),
                peer.port());
        handler.presumedDead(peer.id());
        senders.values().forEach(StreamSender::cancelStream);
    }

    private synchronized boolean isSuspect() {
        return ended && !deathReported && !closed;
    }

    private boolean isPortClosed() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(peer.host(), peer.port()), PROBE_TIMEOUT_MILLIS);
            return false;
        } catch (IOException e) {
            return StreamFailure.isConnectionRefused(e);
        }
    }

    private StreamSender sender(Lane lane) {
        return Objects.requireNonNull(senders.get(lane));
    }
}
