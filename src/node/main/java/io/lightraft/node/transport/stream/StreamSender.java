package io.lightraft.node.transport.stream;

import io.lightraft.common.Backoff;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameCodec;
import io.lightraft.node.transport.frame.FrameHandler;
import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.Peer;
import io.lightraft.node.transport.peer.PeerRefusedException;
import io.lightraft.node.transport.peer.TransportConfig;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import okhttp3.Call;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.event.Level;

/**
 * The thread that keeps one stream to one peer: connects, writes what is queued, and when the stream breaks drops what
 * is queued and connects again. OkHttp runs on this thread, so a blocked peer does not hold up the others.
 */
final class StreamSender {

    private static final Logger log = LoggerFactory.getLogger(StreamSender.class);
    private static final int MIN_BACKOFF_MILLIS = 20;
    private static final Backoff BACKOFF = Backoff.ofMillis(MIN_BACKOFF_MILLIS, 100);
    private static final int REFUSED_BACKOFF_MILLIS = 1000;
    /** How many different reasons are logged: another program at the peer's port may give a new one each time. */
    private static final int MAX_REPORTED = 20;

    private static final int MAX_REASON_BYTES = 500;

    private static final StreamFailure FAILED = StreamFailure.of("failed unexpectedly");

    private final TransportConfig config;
    private final PeerLink link;
    private final Lane lane;
    private final OkHttpClient client;
    private final FrameHandler handler;
    private final LongSupplier epochs;
    private final FrameQueue queue;
    private final StreamBody body;
    private final Thread thread;
    private volatile boolean closed;
    private volatile @Nullable Call call;
    /** Whether a stream is open. Written by the sender's thread only. */
    private volatile boolean up;
    /** When the stream was opened. */
    private volatile long upSinceNanos;
    /** Why the open stream was cancelled, for the log. */
    private volatile @Nullable String cancelReason;

    // The rest belongs to the sender's thread.
    private int failures;
    /** The failure reasons that were logged since the last open stream. It is a set, as reasons may alternate. */
    private final Set<String> reported = new HashSet<>();

    /** What the senders of all lanes share. */
    record Shared(
            TransportConfig config, OkHttpClient client, FrameCodec codec, FrameHandler handler, LongSupplier epochs) {}

    /** The response of a peer that has refused or ended a stream. */
    private static final class Answer extends IOException {

        private final int status;
        private final String text;
        private final @Nullable String appliedIndex;

        Answer(Response response) throws IOException {
            status = response.code();
            text = response.peekBody(MAX_REASON_BYTES).string();
            appliedIndex = response.header(StreamHead.APPLIED);
        }
    }

    StreamSender(Shared shared, PeerLink link, Lane lane) {
        this.config = shared.config();
        this.link = link;
        this.lane = lane;
        this.client = shared.client()
                .newBuilder()
                .addNetworkInterceptor(StreamSender::throwAnswer)
                .build();
        this.handler = shared.handler();
        this.epochs = shared.epochs();
        this.queue = new FrameQueue(config.maxQueuedFrames(), config.maxQueuedBytes());
        this.body = new StreamBody(config, shared.codec(), handler, queue, link, lane, this::accepted);
        this.thread = new Thread(
                this::run, "n" + config.nodeId() + "-send-" + link.peer().nodeId() + "-" + lane.label());
        this.thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /**
     * @param canWait whether the frame may wait a moment, to go together with the next one
     */
    void send(Frame frame, boolean canWait) {
        cancelIfBlocked(); // the raft loop sends with each heartbeat, and is never the one that is blocked
        // Without a stream the loss is reported before the first line of the next one.
        if (queue.offer(frame, canWait) == FrameQueue.Outcome.FIRST_DROPPED && up) {
            log.warn(
                    "The send queue for node {} ({}) is full; dropping messages",
                    link.peer().nodeId(),
                    lane.label());
            handler.unreachable(link.peer().id());
        }
    }

    /**
     * Runs an action, and then writes the frames that it has queued on the same thread: waking the sender would cost more
     * than the write. The caller may block if the peer doesn't read, until {@link #cancelIfBlocked} ends the stream.
     */
    void sendAfter(Runnable action) {
        queue.beginQuiet();
        try {
            action.run();
            body.writeIfIdle();
        } catch (IOException e) {
            cancelReason = StreamFailure.of(e).reason();
            cancelStream();
        } finally {
            queue.endQuiet();
        }
    }

    /**
     * Called when the peer has opened a stream to this node. The peer may have done so because it hears nothing from
     * us: our stream's other end may have vanished, or be at the peer's old address. So our stream is reopened, unless
     * it has just been opened and so already reaches the peer as it is now.
     */
    void peerOpened() {
        if (up && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - upSinceNanos) > config.electionTimeoutMillis()) {
            cancelReason = "the peer has reconnected";
            cancelStream();
        } else {
            queue.wake();
        }
    }

    /** Breaks the open stream; the sender then connects again. */
    void cancelStream() {
        Call current = call;
        if (current != null) {
            current.cancel();
        }
        queue.wake();
    }

    /** Cancels the stream if a write is blocked. OkHttp's own write timeout would wake a thread for every line. */
    void cancelIfBlocked() {
        if (body.isBlocked()) {
            cancelStream();
        }
    }

    void close() {
        closed = true;
        cancelStream();
    }

    void join(long millis) throws InterruptedException {
        if (thread != Thread.currentThread()) {
            thread.join(Math.max(1, millis));
        }
    }

    private void run() {
        MDC.put("node", config.nodeId().toString());
        try {
            while (!closed) {
                StreamFailure failure = FAILED;
                try {
                    failure = stream();
                    if (!closed) {
                        failed(failure);
                    }
                } catch (RuntimeException | Error e) {
                    logUnexpected(e);
                }
                if (!closed) {
                    queue.pause(backoffMillis(failure));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            MDC.remove("node");
        }
    }

    /**
     * Logs a failure. Logging may run out of memory as well, and that must not end this thread: the peer would never
     * get anything again.
     */
    private static void logUnexpected(Throwable failure) {
        try {
            log.error("Sending to a peer failed unexpectedly; retrying", failure);
        } catch (OutOfMemoryError e) {
            // Soon there is memory again.
        }
    }

    /** Runs one stream from connecting to its end. */
    private StreamFailure stream() {
        cancelReason = null;
        Peer peer = link.peer();
        StreamHead head = head(peer);
        try {
            Request.Builder request = new Request.Builder()
                    .url(peer.url(StreamHead.PATH))
                    // Without it a refusal would be seen only after megabytes had been written.
                    .header("Expect", "100-continue")
                    .header("Accept-Encoding", "identity")
                    .post(body);
            head.toHeaders().forEach(request::header);
            request.header(Lineage.HEADER, config.lineage().own());
            Call current = client.newCall(request.build());
            call = current;
            if (closed) {
                return StreamFailure.of("closed");
            }
            current.execute().close();
            return FAILED;
        } catch (Answer answer) {
            if (answer.status == PeerRefusedException.NOT_A_MEMBER) {
                reportNotAMember(answer.appliedIndex);
            }
            return StreamFailure.answered(answer.status, answer.text);
        } catch (IOException e) {
            String cancelled = cancelReason;
            return cancelled == null ? StreamFailure.of(e) : StreamFailure.of(cancelled);
        } catch (RuntimeException | OutOfMemoryError e) {
            // Usually caused by a few huge entries at once; the memory is soon free again.
            if (isNew(e.toString())) {
                log.error("Sending to node {} ({}) failed", peer.nodeId(), lane.label(), e);
            }
            return StreamFailure.of(e.toString());
        }
    }

    /**
     * Ends the call with an exception, as only that always closes the connection. Closing the response leaves it open
     * if the response came after the wait for "100 Continue" had timed out.
     */
    private static Response throwAnswer(Interceptor.Chain chain) throws IOException {
        try (Response response = chain.proceed(chain.request())) {
            throw new Answer(response);
        }
    }

    private StreamHead head(Peer peer) {
        return new StreamHead(
                config.clusterName(),
                config.selfId(),
                peer.id(),
                lane,
                epochs.getAsLong(),
                config.incarnation(),
                config.softwareVersion(),
                handler.newestRules(),
                handler.mathFingerprint());
    }

    private void reportNotAMember(@Nullable String appliedIndex) {
        if (appliedIndex != null && appliedIndex.matches("[0-9]{1,18}")) {
            handler.notAMember(link.peer().id(), Long.parseLong(appliedIndex));
        }
    }

    private void accepted() {
        long id = link.peer().id();
        link.accepted();
        if (failures > 0) {
            handler.unreachable(id);
        }
        failures = 0;
        reported.clear();
        upSinceNanos = System.nanoTime();
        up = true;
        logEvent("is up");
        handler.connected(id);
    }

    /** Logs an event, at INFO only for the control lane: the lanes go up and down together, so one line is enough. */
    private void logEvent(String event) {
        log.atLevel(lane == Lane.CONTROL ? Level.INFO : Level.DEBUG)
                .log("stream to node {} ({}) {}", link.peer().nodeId(), lane.label(), event);
    }

    private void failed(StreamFailure failure) {
        boolean wasUp = up;
        up = false;
        queue.clear();
        failures++;
        if (isNew(failure.reason())) {
            boolean repeatsControlLane = lane != Lane.CONTROL && failure.status() == PeerRefusedException.NOT_A_MEMBER;
            if (failure.refused() && !repeatsControlLane) {
                log.warn(
                        "Node {} refused the Raft stream ({}): {}",
                        link.peer().nodeId(),
                        lane.label(),
                        failure.reason());
            } else {
                logEvent((wasUp ? "was lost: " : "can't be opened yet: ") + failure.reason());
            }
        }
        if (wasUp || failures == 1) {
            handler.unreachable(link.peer().id());
        }
        if (failure.portClosed()) {
            link.portClosed();
        }
    }

    private boolean isNew(String reason) {
        return reported.size() < MAX_REPORTED && reported.add(reason);
    }

    private long backoffMillis(StreamFailure failure) {
        long longest = failure.refused()
                ? REFUSED_BACKOFF_MILLIS
                : BACKOFF.pauseAfter(failures + 1).toMillis();
        return ThreadLocalRandom.current().nextLong(Math.max(MIN_BACKOFF_MILLIS, longest / 2), longest + 1);
    }
}
