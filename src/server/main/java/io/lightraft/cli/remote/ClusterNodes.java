package io.lightraft.cli.remote;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.common.HostPort;
import io.lightraft.common.tls.TlsFiles;
import io.lightraft.server.NodeUri;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that a command may contact: the one that the user named, or those of {@code lightraft.toml}.
 *
 * @param addresses URLs such as {@code https://10.77.0.1:4001}; the scheme is optional
 * @param ca the file with the CA certificate, if {@code lightraft.toml} names one
 */
record ClusterNodes(List<String> addresses, @Nullable String ca) {

    private static final String USUAL_NODE = "localhost:4001";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    static ClusterNodes of(String address) {
        return new ClusterNodes(List.of(address), null);
    }

    /** Returns the nodes of this {@code lightraft.toml}, or {@code localhost:4001} if the file doesn't exist. */
    static ClusterNodes of(Path file) {
        if (!Files.exists(file)) {
            return of(USUAL_NODE);
        }
        ClusterConfig cluster = ConfigFile.load(file);
        TlsFiles tls = cluster.security().clientTls();
        List<String> addresses = cluster.nodes().stream()
                .map(node -> (tls == null ? "http://" : "https://") + reachable(node.advertisedHttp()))
                .toList();
        return new ClusterNodes(addresses, tls == null || tls.ca() == null ? null : String.valueOf(tls.ca()));
    }

    private static HostPort reachable(HostPort address) {
        return address.isWildcard() ? new HostPort("localhost", address.port()) : address;
    }

    /**
     * Returns the first node that is ready, or else the first that answers at all. A single node isn't probed.
     *
     * @param encrypted whether an address without a scheme means https
     * @throws ConnectException if no node answers
     */
    URI choose(HttpClient client, boolean encrypted) throws IOException, InterruptedException, URISyntaxException {
        if (addresses.size() == 1) {
            return uri(addresses.get(0), encrypted);
        }
        URI answers = null;
        for (String address : addresses) {
            try {
                URI node = uri(address, encrypted);
                HttpRequest request = HttpRequest.newBuilder(node.resolve("/readyz"))
                        .timeout(TIMEOUT)
                        .build();
                if (client.send(request, BodyHandlers.discarding()).statusCode() == 200) {
                    return node;
                }
                answers = answers == null ? node : answers;
            } catch (ConnectException | HttpTimeoutException e) {
                // Try the next node.
            }
        }
        if (answers == null) {
            throw new ConnectException();
        }
        return answers;
    }

    private static URI uri(String address, boolean encrypted) throws IOException, URISyntaxException {
        return NodeUri.of(new URI(address.contains("://") ? address : (encrypted ? "https://" : "http://") + address));
    }

    /** Returns the addresses for messages, without user and password. */
    @Override
    public String toString() {
        return String.join(", ", addresses).replaceFirst("(?s)^(https?://)?.*@", "$1");
    }
}
