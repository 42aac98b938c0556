package io.lightraft.app.config;

import io.lightraft.common.HostPort;
import io.lightraft.node.api.Member;
import io.lightraft.sql.connection.ClusterLimits;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The validated content of {@code lightraft.toml}.
 *
 * @param file the file's name, for messages
 * @param name the cluster's name; nodes with another cluster name are refused
 * @param nodes the nodes by index; never empty
 * @param pattern the pattern that describes these nodes and future ones; null if each node has its own block
 */
public record ClusterConfig(
        String file,
        String name,
        List<NodeConfig> nodes,
        @Nullable NodePattern pattern,
        DriverConfig driver,
        RaftTimings raft,
        Limits limits,
        HttpConfig http,
        SecurityConfig security,
        @Nullable BackupConfig backup) {

    /** The name of every cluster of applications. Nodes refuse peers with another name. */
    public static final String EMBEDDED_NAME = "embedded";

    public ClusterConfig {
        nodes = List.copyOf(nodes);
    }

    /** Returns this configuration, extended up to the given node if that node is beyond {@code count}. */
    public ClusterConfig including(NodeConfig node) {
        if (pattern == null || node.index() < nodes.size()) {
            return this;
        }
        List<NodeConfig> more =
                IntStream.rangeClosed(0, node.index()).mapToObj(pattern::node).toList();
        return new ClusterConfig(file, name, more, pattern, driver, raft, limits, http, security, backup);
    }

    public List<Member> members() {
        return nodes.stream().map(NodeConfig::member).toList();
    }

    /** Returns all host names and addresses that clients may use for the http ports. */
    public List<String> httpHosts() {
        return Stream.concat(
                        nodes.stream()
                                .flatMap(node -> Stream.of(node.http(), node.advertisedHttp(), node.advertisedRpc()))
                                .map(HostPort::host),
                        http.allowedHosts().stream())
                .toList();
    }

    /** The limits that a new database starts with. An existing database keeps its own. */
    public ClusterLimits initialLimits() {
        return limits.ofCluster(driver.foreignKeys());
    }
}
