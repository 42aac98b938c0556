package io.lightraft.server;

import io.lightraft.common.HttpClients;
import io.lightraft.common.tls.CertificateFailure;
import io.lightraft.common.tls.HttpsSockets;
import io.lightraft.common.tls.Tls;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.Headers;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import org.jspecify.annotations.Nullable;

/** Sends requests to the http ports of other nodes. Thread-safe. */
public final class NodeClient {

    private static final String AUTHORIZATION = "Authorization";
    private static final int MAX_IDLE_CONNECTIONS = 256;

    private final @Nullable Tls tls;
    private @Nullable OkHttpClient client;

    /**
     * Creates a client for the http ports of other nodes.
     *
     * @param tls the TLS setup of the http ports; null if they are not encrypted
     */
    public NodeClient(@Nullable Tls tls) {
        this.tls = tls;
    }

    /**
     * Prepares a request to another node, with the same method, path, parameters and credentials as the given request.
     *
     * @param headers further headers
     */
    public Call forward(String address, HttpServletRequest request, Headers.Builder headers, byte[] body) {
        String query = request.getQueryString();
        String authorization = request.getHeader(AUTHORIZATION);
        if (authorization != null) {
            headers.addUnsafeNonAscii(AUTHORIZATION, authorization);
        }
        String target = request.getRequestURI() + (query == null ? "" : "?" + query);
        return call(address, request.getMethod(), target, headers, body);
    }

    /**
     * Prepares a request to another node.
     *
     * @param target the path, including its query string
     */
    public Call call(String address, String method, String target, Headers.Builder headers, byte[] body) {
        boolean hasBody = !method.equals("GET") && !method.equals("HEAD");
        return client().newCall(new Request.Builder()
                .url((tls == null ? "http://" : "https://") + address + target)
                .headers(headers.build())
                .method(method, hasBody ? HttpClients.body(new ByteArrayInputStream(body), body.length) : null)
                .build());
    }

    /** Returns the HTTP client. It is created on first use: few nodes need it, and it would slow down their start. */
    private synchronized OkHttpClient client() {
        if (client == null) {
            OkHttpClient.Builder builder = HttpClients.builder(Duration.ofSeconds(2))
                    .connectionPool(new ConnectionPool(MAX_IDLE_CONNECTIONS, 30, TimeUnit.SECONDS));
            client = (tls == null
                            ? builder.connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                            : HttpsSockets.install(builder, tls))
                    .build();
        }
        return client;
    }

    /** Explains why another node's certificate was refused. The text has no final full stop. */
    public static String reason(SSLHandshakeException failure) {
        return CertificateFailure.reason(failure, "Check ca in [clientTls]");
    }
}
