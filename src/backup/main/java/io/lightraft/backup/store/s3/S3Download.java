package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.PlaceException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.utils.IoUtils;

/** Reads an object from a store. If the connection breaks, it resumes where it stopped, which the SDK doesn't. */
final class S3Download extends InputStream {

    private static final int BUFFER = 1 << 18;
    private static final int PARTIAL_CONTENT = 206;
    private static final long UNKNOWN_LENGTH = -1;

    /** What one read got. The bytes before a failure are valid. */
    private record Chunk(byte[] bytes, int length, @Nullable Exception failure) {}

    private final S3Connection store;
    private final String key;
    private final @Nullable String etag;
    private Chunk chunk = new Chunk(new byte[0], 0, null);
    private int position;
    private long received;
    private long total;
    private boolean closed;
    private @Nullable ResponseInputStream<GetObjectResponse> response;

    S3Download(S3Connection store, String key) throws IOException {
        this.store = store;
        this.key = key;
        response = connect(0, null);
        etag = response.response().eTag();
        total = Objects.requireNonNullElse(response.response().contentLength(), UNKNOWN_LENGTH);
    }

    private ResponseInputStream<GetObjectResponse> connect(long from, @Nullable String ifMatch) throws IOException {
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(store.address().bucket())
                .key(key)
                .range(from == 0 ? null : "bytes=" + from + "-")
                .ifMatch(ifMatch)
                .build();
        return store.send(S3Access.READ, key, s3 -> {
            ResponseInputStream<GetObjectResponse> in =
                    // Without the SDK's timer, which drops a response that isn't read within a minute.
                    s3.getObject(request, ResponseTransformer.toInputStream(Duration.ZERO));
            try {
                if (in.response().sdkHttpResponse().statusCode() != PARTIAL_CONTENT) {
                    in.skipNBytes(from); // this store ignores the range and sends the whole object
                }
                return in;
            } catch (IOException | RuntimeException e) {
                in.abort();
                throw e;
            }
        });
    }

    @Override
    public int read() throws IOException {
        return fill() ? chunk.bytes()[position++] & 0xFF : -1;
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
        int bytes = Math.min(length, chunk.length() - position);
        System.arraycopy(chunk.bytes(), position, target, offset, bytes);
        position += bytes;
        return bytes;
    }

    /** Gets the next chunk if this one is used up. Returns false at the end of the object. */
    private boolean fill() throws IOException {
        if (closed) {
            throw new IOException("the download of " + key + " is closed");
        }
        if (position < chunk.length()) {
            return true;
        }
        for (int tries = 1; received != total; tries++) {
            chunk = nextChunk();
            position = 0;
            received += chunk.length();
            Exception failure = chunk.failure();
            if (failure != null) {
                abort();
            }
            if (chunk.length() > 0) {
                return true;
            }
            if (failure == null) { // the end of a response that didn't state its length
                total = received;
            } else if (tries == AwsClients.MAX_ATTEMPTS || failure instanceof SocketTimeoutException) {
                throw new S3Errors(store.address()).explain(failure, S3Access.READ, null);
            }
        }
        release();
        return false;
    }

    private Chunk nextChunk() throws IOException {
        if (response == null) {
            response = connect(received, etag);
        }
        InputStream in = response;
        boolean known = total != UNKNOWN_LENGTH;
        // A new array each time: a read that was given up may still write to the last one.
        byte[] bytes = new byte[known ? (int) Math.min(total - received, BUFFER) : BUFFER];
        try {
            return store.await(() -> receive(in, bytes, known));
        } catch (PlaceException | ClosedByInterruptException e) {
            abort();
            throw e;
        } catch (IOException timeout) {
            return new Chunk(bytes, 0, timeout);
        }
    }

    private static Chunk receive(InputStream in, byte[] bytes, boolean mustFill) {
        int length = 0;
        try {
            while (length < bytes.length) {
                int count = in.read(bytes, length, bytes.length - length);
                if (count < 0) {
                    return new Chunk(bytes, length, mustFill ? new EOFException("the response was truncated") : null);
                }
                length += count;
            }
            return new Chunk(bytes, length, null);
        } catch (IOException | SdkException e) {
            return new Chunk(bytes, length, e);
        }
    }

    /** Closes a response that was read to its end, so that its connection can be reused. */
    private void release() {
        ResponseInputStream<GetObjectResponse> old = response;
        response = null;
        if (old != null) {
            IoUtils.closeQuietlyV2(old, null);
        }
    }

    /** Drops the connection without reading the rest of the response. */
    private void abort() {
        ResponseInputStream<GetObjectResponse> old = response;
        response = null;
        if (old != null) {
            old.abort();
        }
    }

    @Override
    public void close() {
        if (received == total) {
            release();
        } else {
            abort();
        }
        closed = true;
    }
}
