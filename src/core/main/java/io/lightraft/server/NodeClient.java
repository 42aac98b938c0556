package io.lightraft.server;

import io.lightraft.common.HttpClients;
import io.lightraft.common.tls.CertificateFailure;
import io.lightraft.common.tls.HttpsSockets;
import io.lightraft.common.tls.Tls;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.Headers;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import org.jspecify.annotations.Nullable;

/** Forwards clients' requests to the http ports of other nodes. Thread-safe. */
public final class NodeClient {

    private static final String AUTHORIZATION = "Authorization";
    private static final int MAX_IDLE_CONNECTIONS = 256;

    /** What the http port accepts although a URI may not contain it: characters such as |, and a % that escapes nothing. */
    private static final Pattern ILLEGAL_IN_URI = Pattern.compile("[^\\w.~!$&'()*+,;=:@/?%-]|%(?!\\p{XDigit}{2})");

    private final @Nullable Tls tls;
    private @Nullable HttpClient http;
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
     * Prepares a POST to another node, with the same path, parameters and credentials as the given request.
     *
     * @param headers further headers
     */
    public Call forward(String address, HttpServletRequest request, Headers.Builder headers, byte[] body) {
        String query = request.getQueryString();
        String authorization = request.getHeader(AUTHORIZATION);
        if (authorization != null) {
            headers.addUnsafeNonAscii(AUTHORIZATION, authorization);
        }
        return client().newCall(new Request.Builder()
                .url((tls == null ? "http://" : "https://")
                        + address
                        + request.getRequestURI()
                        + (query == null ? "" : "?" + query))
                .headers(headers.build())
                .post(HttpClients.body(new ByteArrayInputStream(body), body.length))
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

    /** Returns Java's HTTP client, for admin calls. It is created on first use: few nodes need it, and it would slow down their start. */
    public synchronized HttpClient http() {
        if (http == null) {
            HttpClient.Builder builder =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(2));
            http = (tls == null ? builder : builder.sslContext(tls.context())).build();
        }
        return http;
    }

    /**
     * Begins a request to another node.
     *
     * @param target the path, including its query string
     * @throws IOException if the node's name is of no use; see {@link NodeUri#of(URI)}
     */
    public HttpRequest.Builder to(String address, String target) throws IOException {
        try {
            return HttpRequest.newBuilder(
                    NodeUri.of(new URI((tls == null ? "http://" : "https://") + address + target)));
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Like {@link #to}, with the same path, parameters and credentials as the given request. */
    public HttpRequest.Builder toSamePath(String address, HttpServletRequest request) throws IOException {
        String query = request.getQueryString();
        String target = ILLEGAL_IN_URI
                .matcher(request.getRequestURI() + (query == null ? "" : "?" + query))
                .replaceAll(illegal -> URLEncoder.encode(illegal.group(), StandardCharsets.UTF_8));
        HttpRequest.Builder forwarded = to(address, target);
        String authorization = request.getHeader(AUTHORIZATION);
        return authorization == null ? forwarded : forwarded.header(AUTHORIZATION, authorization);
    }

    /** Explains why another node's certificate was refused. The text has no final full stop. */
    public static String reason(SSLHandshakeException failure) {
        return CertificateFailure.reason(failure, "Check ca in [clientTls]");
    }
}
