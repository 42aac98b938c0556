package io.lightraft.node.transport.stream;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameCodec;
import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.node.transport.peer.TransportConfig;
import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okio.Buffer;
import okio.BufferedSink;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the endless body of a stream: a line for each queued frame, and an empty line as a keep-alive. OkHttp calls it on
 * the sender's thread, once the peer has accepted the stream.
 */
final class StreamBody extends RequestBody {

    private static final Logger log = LoggerFactory.getLogger(StreamBody.class);
    private static final MediaType NDJSON = MediaType.get("application/x-ndjson");
    /** Lines are gathered up to this size before they go to the socket, even if more are waiting. */
    private static final int BATCH_BYTES = 64 << 10;

    private static final int IDLE_TIMEOUT_MILLIS = 60_000;

    private final TransportConfig config;
    private final FrameCodec codec;
    private final FrameHandler handler;
    private final FrameQueue queue;
    private final PeerLink link;
    private final Lane lane;
    private final Runnable onAccepted;
    private long silenceMillis;

    /** Held while frames are taken from the queue and written, so that they keep their order. Guards the sink. */
    private final ReentrantLock writer = new ReentrantLock();

    private @Nullable BufferedSink openSink;
    /** When the current write to the socket began; 0 if there is none. */
    private volatile long writingSinceNanos;

    StreamBody(
            TransportConfig config,
            FrameCodec codec,
            FrameHandler handler,
            FrameQueue queue,
            PeerLink link,
            Lane lane,
            Runnable onAccepted) {
        this.config = config;
        this.codec = codec;
        this.handler = handler;
        this.queue = queue;
        this.link = link;
        this.lane = lane;
        this.onAccepted = onAccepted;
        this.silenceMillis = config.electionTimeoutMillis();
    }

    @Override
    public MediaType contentType() {
        return NDJSON;
    }

    @Override
    public boolean isOneShot() {
        return true;
    }

    /** Writes lines until it throws: when the call is cancelled, the connection breaks or the peer is silent. */
    @Override
    public void writeTo(BufferedSink sink) throws IOException {
        onAccepted.run();
        long acceptedAt = System.nanoTime();
        writer.lock();
        try {
            openSink = sink;
            while (true) {
                writeBatch(sink);
                checkHeard(acceptedAt);
                if (!awaitFrame()) {
                    write(new Buffer().writeByte('\n'), sink);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            openSink = null;
            writer.unlock();
        }
    }

    private boolean awaitFrame() throws InterruptedException {
        writer.unlock();
        try {
            return queue.await(config.keepAliveMillis());
        } finally {
            writer.lock();
        }
    }

    /** Writes queued frames on the calling thread, if the stream is open and the sender is asleep. */
    void writeIfIdle() throws IOException {
        if (writer.tryLock()) {
            try {
                if (openSink != null) {
                    writeBatch(openSink);
                }
            } finally {
                writer.unlock();
            }
        }
    }

    private void writeBatch(BufferedSink sink) throws IOException {
        Buffer lines = new Buffer();
        for (Frame frame = queue.poll(); frame != null; frame = queue.poll()) {
            append(frame, lines);
            if (lines.size() >= BATCH_BYTES) {
                break;
            }
        }
        if (lines.size() > 0) {
            write(lines, sink);
        }
    }

    private void write(Buffer lines, BufferedSink sink) throws IOException {
        writingSinceNanos = System.nanoTime();
        try {
            sink.write(lines, lines.size());
            sink.flush();
        } finally {
            writingSinceNanos = 0;
        }
    }

    /** Whether the current write has been blocked for more than an election timeout. May be called from any thread. */
    boolean isBlocked() {
        long since = writingSinceNanos;
        return since != 0 && (System.nanoTime() - since) / 1_000_000 > config.electionTimeoutMillis();
    }

    private void append(Frame frame, Buffer lines) {
        Buffer line = new Buffer();
        try {
            codec.encode(frame, line.outputStream());
        } catch (RuntimeException e) {
            log.error(
                    "Dropping a frame to node {} that can't be encoded",
                    link.peer().nodeId(),
                    e);
            return;
        }
        if (line.size() > config.maxLineBytes()) {
            log.error(
                    "Dropping a frame of {} bytes to node {}: the limit is {} bytes",
                    line.size(),
                    link.peer().nodeId(),
                    config.maxLineBytes());
            handler.unreachable(link.peer().id());
            return;
        }
        lines.write(line, line.size());
    }

    /**
     * Ends the stream if the peer has been silent for too long. A connection whose other end has vanished accepts
     * writes for minutes; silence on the peer's own stream shows it sooner. The time allowed doubles while nothing is
     * heard at all, as new streams don't help a peer that can't reach this node.
     */
    private void checkHeard(long acceptedAt) throws IOException {
        link.cancelBlocked();
        long heardAt = link.heardAt(lane);
        long now = System.nanoTime();
        boolean heard = heardAt - acceptedAt > 0;
        if (heard) {
            silenceMillis = config.electionTimeoutMillis();
        }
        long silentMillis = (now - (heard ? heardAt : acceptedAt)) / 1_000_000;
        if (silentMillis > silenceMillis) {
            silenceMillis = Math.min(IDLE_TIMEOUT_MILLIS, silenceMillis * 2);
            throw new IOException("no response from the peer for " + silentMillis + " ms");
        }
    }
}
