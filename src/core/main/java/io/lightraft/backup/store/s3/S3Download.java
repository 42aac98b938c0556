package io.lightraft.backup.store.s3;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** Reads an object from a store. If the connection breaks, it reconnects and resumes where it stopped. */
final class S3Download extends InputStream {

    private static final int BUFFER = 1 << 20;
    private static final int PARTIAL = 206;
    private static final long UNKNOWN = -1;

    private final S3Client client;
    private final S3Request request;
    private byte[] buffer = {};
    private int position;
    private int limit;
    private long received;
    private long total = UNKNOWN;
    private String version = "";
    private @Nullable Connection connection;

    private record Connection(Response response, InputStream in, Runnable cancel) {}

    S3Download(S3Client client, String key) throws IOException {
        this.client = client;
        this.request = S3Request.of("read", "GET", key, Map.of());
        connection = connect();
    }

    private Connection connect() throws IOException {
        boolean goesOn = received > 0;
        Map<String, String> headers = new HashMap<>();
        if (goesOn) {
            headers.put("range", "bytes=" + received + "-");
            headers.put("if-match", version);
        }
        return client.send(request.withHeaders(headers), (response, cancel) -> {
            InputStream in = response.body().byteStream();
            if (!goesOn) {
                version = Objects.requireNonNullElse(response.header("ETag"), "*");
                total = response.body().contentLength();
                buffer = new byte[total == UNKNOWN ? BUFFER : (int) Math.min(total, BUFFER)];
                if (total == UNKNOWN && response.header("Transfer-Encoding") == null) {
                    throw new IOException("the S3 response has no valid length");
                }
            } else if (response.code() != PARTIAL) {
                in.skipNBytes(received); // this store ignores the range and sends the whole object
            }
            return new Connection(response, in, cancel);
        });
    }

    @Override
    public int read() throws IOException {
        return fill() ? buffer[position++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int bytes = Math.min(length, limit - position);
        System.arraycopy(buffer, position, target, offset, bytes);
        position += bytes;
        return bytes;
    }

    /** Refills the buffer if it is empty. Returns false at the end of the object. */
    private boolean fill() throws IOException {
        if (position < limit) {
            return true;
        }
        long start = System.nanoTime();
        for (int failures = 0; received != total; ) {
            Connection current = connection == null ? connect() : connection;
            connection = current;
            position = 0;
            limit = 0;
            IOException failure = client.await(() -> receive(current.in()), current.cancel());
            received += limit;
            if (failure != null) {
                disconnect();
            }
            if (limit > 0) {
                return true;
            }
            if (failure == null) { // the end of a response that didn't state its length
                total = received;
            } else if (client.isLastTry(++failures, start)) {
                throw client.unreachable(request, failure);
            } else {
                client.pause(failures);
            }
        }
        disconnect();
        return false;
    }

    /** Reads into the buffer. Returns the failure that stopped it, or null. Bytes read before a failure are kept. */
    private @Nullable IOException receive(InputStream in) {
        try {
            while (limit < buffer.length) {
                int bytes = in.read(buffer, limit, buffer.length - limit);
                if (bytes < 0) {
                    return received + limit < total ? new EOFException("the S3 response was truncated") : null;
                }
                limit += bytes;
            }
            return null;
        } catch (IOException e) {
            return e;
        }
    }

    private void disconnect() {
        if (connection != null) {
            connection.response().close();
            connection = null;
        }
    }

    @Override
    public void close() {
        received = total;
        position = limit;
        disconnect();
    }
}
