package io.lightraft.cli.remote;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.common.HostPort;
import io.lightraft.common.tls.TlsFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Response;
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

    /** A password with characters that a URL must escape. A lenient parser might take a part of it for the host. */
    private static final Pattern AMBIGUOUS_PASSWORD =
            Pattern.compile("(?s)://.*([\\s@/\\\\?#]|%(?!\\p{XDigit}{2})).*@");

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

    boolean hasHttps() {
        return addresses.stream()
                .anyMatch(address -> address.strip().regionMatches(true, 0, "https:", 0, "https:".length()));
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
    HttpUrl choose(OkHttpClient client, boolean encrypted) throws IOException {
        if (addresses.size() == 1) {
            return url(addresses.get(0), encrypted);
        }
        OkHttpClient probe = client.newBuilder().callTimeout(TIMEOUT).build();
        HttpUrl answers = null;
        for (String address : addresses) {
            HttpUrl node = url(address, encrypted);
            try (Response response = new RemoteCommand.Node(node, Headers.of(), probe).send("/readyz", null)) {
                if (response.code() == 200) {
                    return node;
                }
                answers = answers == null ? node : answers;
            } catch (ConnectException | InterruptedIOException e) {
                // Try the next node.
            }
        }
        if (answers == null) {
            throw new ConnectException();
        }
        return answers;
    }

    private HttpUrl url(String address, boolean encrypted) throws IOException {
        String text = address.contains("://") ? address : (encrypted ? "https://" : "http://") + address;
        HttpUrl url = AMBIGUOUS_PASSWORD.matcher(text).find() ? null : HttpUrl.parse(text);
        if (url == null) {
            throw new IOException(
                    "invalid URL for " + this + ". If it contains a password, use --password-file FILE instead");
        }
        return url;
    }

    /** Returns the addresses for messages, without user and password. */
    @Override
    public String toString() {
        return String.join(", ", addresses).replaceFirst("(?s)^(https?://)?.*@", "$1");
    }
}
