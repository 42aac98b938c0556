package io.lightraft.node.transport;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import okhttp3.Call;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * The caller's end of a connection that has switched from HTTP to a series of calls. Each request and each answer is
 * JSON after its length, as an int. {@link CallSession} is the other end. Used by one thread at a time.
 */
final class CallConnection implements AutoCloseable {

    static final String PROTOCOL = "lightraft-calls";

    /** A request of this size fits into any socket's buffer, so sending it can't block on a frozen peer. */
    static final int MAX_REQUEST_BYTES = 8 << 10;

    private static final int SWITCHING_PROTOCOLS = 101;

    private final Call call;
    private final okio.Socket upgraded;

    /** Used directly, as OkHttp's own streams end with the first read that times out. */
    private final Socket socket;

    private final InputStream input;
    private final ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);

    /** Null until the length of the next answer has arrived. */
    private @Nullable ByteBuffer answer;

    private CallConnection(Call call, okio.Socket upgraded, Socket socket) throws IOException {
        this.call = call;
        this.upgraded = upgraded;
        this.socket = socket;
        input = new BufferedInputStream(socket.getInputStream());
    }

    /** @throws IOException also if the peer refuses */
    static CallConnection open(OkHttpClient client, Request.Builder request) throws IOException {
        AtomicReference<@Nullable Socket> socket = new AtomicReference<>();
        Call call = client.newBuilder()
                .addNetworkInterceptor(chain -> {
                    socket.set(chain.connection().socket());
                    return chain.proceed(chain.request());
                })
                .build()
                .newCall(request.header("Connection", "upgrade")
                        .header("Upgrade", PROTOCOL)
                        .build());
        Response response = call.execute();
        try {
            okio.Socket upgraded = response.code() == SWITCHING_PROTOCOLS ? response.socket() : null;
            if (upgraded != null) {
                return new CallConnection(call, upgraded, Objects.requireNonNull(socket.get()));
            }
        } catch (NoSuchMethodError e) {
            // An application may bring an older OkHttp, which can't switch protocols.
        }
        response.close();
        throw new IOException("the connection was not upgraded: status " + response.code());
    }

    static byte[] withLength(byte[] json) {
        return ByteBuffer.allocate(Integer.BYTES + json.length)
                .putInt(json.length)
                .put(json)
                .array();
    }

    void send(byte[] request) throws IOException {
        socket.getOutputStream().write(withLength(request));
    }

    /** Waits for the answer. Empty if it is not complete in that time; the next call then reads on. */
    Optional<byte[]> receive(Duration time) throws IOException {
        socket.setSoTimeout((int) Math.max(1, Math.min(time.toMillis(), Integer.MAX_VALUE)));
        long endNanos = System.nanoTime() + time.toNanos();
        try {
            do {
                Optional<byte[]> complete = readMore();
                if (complete.isPresent()) {
                    return complete;
                }
            } while (System.nanoTime() - endNanos < 0);
        } catch (SocketTimeoutException e) {
            // Nothing was consumed.
        }
        return Optional.empty();
    }

    private Optional<byte[]> readMore() throws IOException {
        if (answer == null) {
            if (!readInto(length)) {
                return Optional.empty();
            } else if (length.getInt(0) < 0) {
                throw new IOException("the answer has an invalid length");
            }
            answer = ByteBuffer.allocate(length.getInt(0));
        }
        ByteBuffer body = answer;
        if (!readInto(body)) {
            return Optional.empty();
        }
        length.clear();
        answer = null;
        return Optional.of(body.array());
    }

    /** Reads once, and returns whether the buffer is full. */
    private boolean readInto(ByteBuffer buffer) throws IOException {
        int count = input.read(buffer.array(), buffer.position(), buffer.remaining());
        if (count < 0) {
            throw new EOFException("the peer closed the connection");
        }
        return !buffer.position(buffer.position() + count).hasRemaining();
    }

    @Override
    public void close() {
        call.cancel(); // closes the socket at once, even if it is encrypted
        for (Closeable stream : List.of(upgraded.getSink(), upgraded.getSource())) {
            try {
                stream.close();
            } catch (IOException e) {
                // It only tells OkHttp that the call is over.
            }
        }
    }
}
