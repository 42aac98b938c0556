package io.lightraft.jdbc.hrana;

import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of a cluster's nodes, with the login and the TLS settings.
 *
 * @param tls the factory for encrypted connections, or null for plain ones
 * @param authorization the value of the Authorization header, or null for no login
 * @param connectMillis how long to wait for a node's first sign of life
 * @param local a node in this process, which is used without a network connection, or null
 * @param upgrades whether to try to switch each socket from HTTP to binary frames
 * @param application the name by which operators know the client; empty for none
 * @param path what comes before the path of each request, such as {@code /staging} behind a proxy; usually empty
 */
public record ClusterAddress(
        List<Host> hosts,
        @Nullable SSLSocketFactory tls,
        @Nullable String authorization,
        int connectMillis,
        @Nullable LocalNode local,
        boolean upgrades,
        String application,
        String path) {

    public ClusterAddress {
        hosts = List.copyOf(hosts);
    }

    public ClusterAddress(
            List<Host> hosts,
            @Nullable SSLSocketFactory tls,
            @Nullable String authorization,
            int connectMillis,
            @Nullable LocalNode local) {
        this(hosts, tls, authorization, connectMillis, local, true, "", "");
    }

    /** Returns the same cluster, reached below a path. */
    public ClusterAddress below(String prefix) {
        return new ClusterAddress(hosts, tls, authorization, connectMillis, local, upgrades, application, prefix);
    }

    /**
     * A host and port from the URL.
     *
     * @param name the host name, which may resolve to several nodes
     */
    public record Host(String name, int port) {

        @Override
        public String toString() {
            return (name.indexOf(':') < 0 ? name : "[" + name + "]") + ":" + port;
        }
    }

    /** Describes the cluster without the credentials, so that it is safe to show. */
    @Override
    public String toString() {
        if (local != null) {
            return "this process";
        }
        return hosts + (tls == null ? "" : " with TLS");
    }
}
