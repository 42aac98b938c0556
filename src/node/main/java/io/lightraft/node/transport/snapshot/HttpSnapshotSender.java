package io.lightraft.node.transport.snapshot;

import io.lightraft.common.NodeId;
import io.lightraft.node.transport.frame.FrameCodec;
import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.Peer;
import io.lightraft.node.transport.peer.PeerRefusedException;
import io.lightraft.node.transport.peer.TransportConfig;
import io.lightraft.raft.api.Message;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import okhttp3.ConnectionPool;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Sends a snapshot's file as a series of {@code POST /raft/snapshot}, each with one part. The first is empty, and its
 * answer says how much the receiver has. The pace is limited, to leave disk and network for other work.
 */
public final class HttpSnapshotSender implements SnapshotSender {

    private static final int MAX_IDLE_CONNECTIONS = 4;
    private static final int MAX_REASON_BYTES = 500;
    private static final int PART_BYTES = 1 << 20;
    private static final long MAX_BYTES_PER_SECOND = 128L << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * How often the receiver may make no progress before the transfer fails. It loses what it had when it restarts, and
     * repeatedly if it also gets another leader's snapshot.
     */
    private static final int MAX_SETBACKS = 3;

    /** The receiver checks the whole file before it answers the last part. It gets this long for each 4 GiB. */
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(5);

    private static final long BYTES_PER_CHECK_TIMEOUT = 4L << 30;

    private static final MediaType BINARY = MediaType.get("application/octet-stream");

    private final TransportConfig config;
    private final FrameCodec codec;
    private final OkHttpClient client;
    private final LongFunction<@Nullable Peer> peers;

    /**
     * Creates a sender.
     *
     * @param peers looks up a peer by its raft id; gives null for an unknown id
     */
    public HttpSnapshotSender(
            TransportConfig config, FrameCodec codec, OkHttpClient client, LongFunction<@Nullable Peer> peers) {
        this.config = config;
        this.codec = codec;
        this.client = client.newBuilder()
                .connectionPool(new ConnectionPool(MAX_IDLE_CONNECTIONS, 10, TimeUnit.SECONDS))
                .readTimeout(TIMEOUT)
                .writeTimeout(TIMEOUT)
                .connectTimeout(TIMEOUT)
                .build();
        this.peers = peers;
    }

    @Override
    public void send(long to, Message.InstallSnapshot message, Path file) throws IOException {
        Peer peer = peers.apply(to);
        if (peer == null) {
            throw new IOException("node " + NodeId.ofRaftId(to) + " has no known address");
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            long bytes = channel.size();
            InputStream in = Channels.newInputStream(channel);
            int crc = SnapshotHead.crcOf(in);
            SnapshotHead whole = new SnapshotHead(config.clusterName(), message, bytes, crc, 0, 0);
            long have = post(peer, whole, new byte[0]);
            long start = System.nanoTime();
            long sent = 0;
            int setbacks = 0;
            while (have < bytes) {
                channel.position(have);
                byte[] part = in.readNBytes(PART_BYTES);
                long before = have;
                have = post(peer, part(whole, have, part), part);
                sent += part.length;
                if (have <= before && ++setbacks > MAX_SETBACKS) {
                    throw new IOException("the snapshot transfer makes no progress: the receiver has " + have + " of "
                            + bytes + " bytes, after it had " + before);
                }
                keepPace(start, sent);
            }
        }
    }

    private static SnapshotHead part(SnapshotHead whole, long offset, byte[] part) throws IOException {
        int crc = SnapshotHead.crcOf(new ByteArrayInputStream(part));
        return new SnapshotHead(whole.clusterName(), whole.message(), whole.fileBytes(), whole.fileCrc(), offset, crc);
    }

    private long post(Peer peer, SnapshotHead head, byte[] part) throws IOException {
        Request.Builder request =
                new Request.Builder().url(peer.url(SnapshotHead.PATH)).post(RequestBody.create(part, BINARY));
        head.toHeaders(codec).forEach(request::header);
        request.header(Lineage.HEADER, config.lineage().own());
        boolean last = head.offset() + part.length == head.fileBytes();
        OkHttpClient suited = last
                ? client.newBuilder().readTimeout(timeToCheck(head.fileBytes())).build()
                : client;
        try (Response response = suited.newCall(request.build()).execute()) {
            String answer = response.header(SnapshotHead.HAVE);
            if (!response.isSuccessful() || answer == null) {
                String reason = "refused (" + response.code() + "): "
                        + response.peekBody(MAX_REASON_BYTES).string();
                throw response.code() == PeerRefusedException.UNUSABLE
                        ? new UnusableException(reason)
                        : new IOException(reason);
            }
            long have = Long.parseLong(answer);
            if (have < 0 || have > head.fileBytes()) {
                throw new IOException(
                        "invalid snapshot offset: the receiver reports " + have + " of " + head.fileBytes() + " bytes");
            }
            return have;
        } catch (NumberFormatException e) {
            throw new IOException("invalid response from the snapshot receiver", e);
        }
    }

    static Duration timeToCheck(long bytes) {
        return CHECK_TIMEOUT.multipliedBy(1 + bytes / BYTES_PER_CHECK_TIMEOUT);
    }

    /** How long it takes to send this much at the highest pace that is allowed. */
    static Duration leastTimeFor(long bytes) {
        return Duration.ofSeconds(bytes).dividedBy(MAX_BYTES_PER_SECOND);
    }

    private static void keepPace(long startNanos, long sentBytes) throws InterruptedIOException {
        long dueNanos = startNanos + leastTimeFor(sentBytes).toNanos();
        try {
            TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        }
    }
}
