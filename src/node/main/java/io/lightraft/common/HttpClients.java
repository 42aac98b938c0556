package io.lightraft.common;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;
import okio.Okio;
import org.jspecify.annotations.Nullable;

/**
 * Configures OkHttp for calls to a node's http port. A call waits for its response without a time limit. If it fails
 * with a {@link ConnectException} or an {@code SSLHandshakeException}, nothing was sent. For TLS, see {@code HttpsSockets}.
 */
public final class HttpClients {

    /** A connection that was idle for longer is checked before it is reused. The check takes a millisecond. */
    private static final long IDLE_NANOS = Duration.ofMillis(10).toNanos();

    private static final Map<Socket, Long> lastUsed = Collections.synchronizedMap(new WeakHashMap<>());

    private static final class ClosedWhileIdle extends IOException {}

    private HttpClients() {}

    public static OkHttpClient.Builder builder(Duration connectTimeout) {
        return new OkHttpClient.Builder()
                .protocols(List.of(Protocol.HTTP_1_1))
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .connectTimeout(connectTimeout)
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .addInterceptor(HttpClients::connect)
                .addNetworkInterceptor(HttpClients::send);
    }

    /** Returns a body that is never sent twice. OkHttp would resend other bodies after some responses. */
    public static RequestBody body(InputStream content, long length) {
        return new RequestBody() {
            @Override
            public @Nullable MediaType contentType() {
                return null;
            }

            @Override
            public long contentLength() {
                return length;
            }

            @Override
            public boolean isOneShot() {
                return true;
            }

            @Override
            public void writeTo(BufferedSink sink) throws IOException {
                sink.writeAll(Okio.source(content));
            }
        };
    }

    private static Response connect(Interceptor.Chain chain) throws IOException {
        AtomicBoolean sent = new AtomicBoolean();
        Request request = chain.request()
                .newBuilder()
                .header("Accept-Encoding", "identity")
                .tag(AtomicBoolean.class, sent)
                .build();
        while (true) {
            try {
                return chain.proceed(request);
            } catch (ClosedWhileIdle e) {
                // Nothing was sent, and the pool has dropped that connection.
            } catch (IOException e) {
                if (sent.get() || e instanceof SSLException) {
                    throw e;
                }
                // An unknown host, an unreachable network, a timeout and so on.
                throw (ConnectException) new ConnectException(e.getMessage()).initCause(e);
            }
        }
    }

    /**
     * OkHttp checks a pooled connection only after ten idle seconds. A request on one that a stopped node has closed
     * would have an unknown outcome.
     */
    private static Response send(Interceptor.Chain chain) throws IOException {
        Socket socket = chain.connection().socket();
        Long used = lastUsed.get(socket);
        if (used == null) {
            socket.setTcpNoDelay(true);
        } else if (System.nanoTime() - used > IDLE_NANOS && !isOpen(socket)) {
            socket.close();
            throw new ClosedWhileIdle();
        }
        chain.request().tag(AtomicBoolean.class).set(true);
        Response response = chain.proceed(chain.request());
        lastUsed.put(socket, System.nanoTime());
        return withBoundedRetryAfter(response);
    }

    /** OkHttp parses the header as an int, and lets a NumberFormatException escape if it is larger. */
    private static Response withBoundedRetryAfter(Response response) {
        String seconds = response.header("Retry-After");
        if (seconds == null || !seconds.matches("[0-9]+")) {
            return response;
        }
        BigInteger bounded = new BigInteger(seconds).min(BigInteger.valueOf(Integer.MAX_VALUE));
        return response.newBuilder().header("Retry-After", bounded.toString()).build();
    }

    private static boolean isOpen(Socket idle) throws IOException {
        int timeout = idle.getSoTimeout();
        try {
            idle.setSoTimeout(1);
            idle.getInputStream().read();
            return false;
        } catch (SocketTimeoutException e) {
            idle.setSoTimeout(timeout);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
