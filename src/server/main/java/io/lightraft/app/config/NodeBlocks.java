package io.lightraft.app.config;

import io.lightraft.common.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the {@code [[nodes]]} blocks: one for each node, or a single one with {@code count}. */
final class NodeBlocks {

    private static final int MAX_LABEL_LENGTH = 63;

    /**
     * @param pattern null if each node has its own block
     */
    record Nodes(List<NodeConfig> nodes, @Nullable NodePattern pattern) {}

    /** A port that a node listens on, and the key that sets it. */
    private record Port(TomlBlock block, NodeConfig node, String key, HostPort at) {

        boolean clashesWith(Port other) {
            boolean sameMachine = node.advertisedRpc()
                    .host()
                    .equals(other.node.advertisedRpc().host());
            boolean anyAddress = at.isWildcard() || other.at.isWildcard();
            boolean overlaps = anyAddress && at.port() == other.at.port();
            return sameMachine && (at.isSameAs(other.at) || overlaps);
        }
    }

    private final TomlBlock root;
    private final List<Port> ports = new ArrayList<>();

    NodeBlocks(TomlBlock root) {
        this.root = root;
    }

    Nodes read() {
        Object values = root.get("nodes");
        TomlBlock single = root.child("nodes", values);
        if (single != null && isPattern(single)) {
            return pattern(single);
        }
        List<TomlBlock> blocks = blocks(values);
        for (TomlBlock block : blocks) {
            if (isPattern(block)) {
                if (blocks.size() > 1) {
                    throw block.wrong(
                            block.has("count") ? "count" : "host",
                            "describes all nodes, so there can be no other [[nodes]] block");
                }
                return pattern(block);
            }
        }
        List<NodeConfig> nodes = new ArrayList<>();
        for (TomlBlock block : blocks) {
            nodes.add(node(block, nodes.size(), blocks.size()));
        }
        return new Nodes(nodes, null);
    }

    private List<TomlBlock> blocks(@Nullable Object values) {
        List<TomlBlock> blocks = new ArrayList<>();
        List<?> list = values instanceof List<?> elements ? elements : List.of();
        for (Object element : list) {
            TomlBlock block = root.child("nodes[" + blocks.size() + "]", element);
            if (block != null) {
                blocks.add(block);
            }
        }
        if (blocks.isEmpty() || blocks.size() < list.size()) {
            throw root.wrong("nodes", "must be [[nodes]] blocks, one for each node");
        }
        return blocks;
    }

    private static boolean isPattern(TomlBlock block) {
        return block.has("count") || block.has("host");
    }

    private Nodes pattern(TomlBlock block) {
        PatternBlock keys = block.read(PatternBlock.DEFAULT, "count", "host", "clientBindPort", "rpcBindPort");
        checkHost(block, keys.host(), keys.count() - 1);
        NodePattern pattern = new NodePattern(
                keys.host(),
                bound(block, "clientBindAddress", keys.clientBindAddress(), keys.clientBindPort()),
                bound(block, "rpcBindAddress", keys.rpcBindAddress(), keys.rpcBindPort()),
                bound(block, "httpBindAddress", keys.httpBindAddress(), keys.httpBindPort()),
                keys.readReplicas() ? keys.count() : Integer.MAX_VALUE);
        refuseClashes(block, pattern.node(0));
        return new Nodes(
                IntStream.range(0, keys.count()).mapToObj(pattern::node).toList(), pattern);
    }

    private static void checkHost(TomlBlock block, String host, int last) {
        if (host.split(NodePattern.NUMBER, -1).length != 2) {
            throw block.wrong(
                    "host",
                    "must contain " + NodePattern.NUMBER + " exactly once, for the node's number, as in"
                            + " \"lightraft-%d.lightraft\", but is \"" + host + "\"");
        }
        for (String name : List.of(NodePattern.host(host, 0), NodePattern.host(host, last))) {
            String problem = "must be a host name without a port, but expands to \"" + name + "\"";
            if (Stream.of(name.split("\\.")).anyMatch(label -> label.length() > MAX_LABEL_LENGTH)) {
                throw block.wrong(
                        "host",
                        problem + ", which is too long: at most " + MAX_LABEL_LENGTH
                                + " characters are allowed between two dots");
            }
            if (!HostPort.isHost(name) || new HostPort(name, 0).isWildcard()) {
                throw block.wrong("host", problem);
            }
        }
    }

    private NodeConfig node(TomlBlock block, int index, int nodes) {
        NodeBlock keys = block.read(NodeBlock.defaults(index), "clientBindPort", "rpcBindPort");
        HostPort client = bound(block, "clientBindAddress", keys.clientBindAddress(), keys.clientBindPort());
        HostPort rpc = bound(block, "rpcBindAddress", keys.rpcBindAddress(), keys.rpcBindPort());
        HostPort http = bound(block, "httpBindAddress", keys.httpBindAddress(), keys.httpBindPort());
        HostPort advertisedRpc = advertised(block, "rpcAdvertiseAddress", keys.rpcAdvertiseAddress(), rpc);
        if (advertisedRpc.isWildcard() && nodes > 1) {
            throw block.wrong(
                    "rpcAdvertiseAddress",
                    "is required when rpcBindAddress is a wildcard address; set it to the address that other nodes"
                            + " connect to");
        }
        HostPort reachableHttp = http.isWildcard() ? new HostPort(advertisedRpc.host(), http.port()) : http;
        HostPort advertisedHttp = advertised(block, "httpAdvertiseAddress", keys.httpAdvertiseAddress(), reachableHttp);
        NodeConfig node = new NodeConfig(index, client, rpc, http, advertisedRpc, advertisedHttp);
        refuseClashes(block, node);
        return node;
    }

    private static HostPort bound(TomlBlock block, String key, String host, int port) {
        if (!HostPort.isHost(host)) {
            throw block.wrong(key, "must be an IP address or a host name, but is \"" + host + "\"");
        }
        return new HostPort(host, port);
    }

    /**
     * Returns the address at which others reach a port.
     *
     * @param text a host, or host:port if the port is mapped to another one; null to use the bound address
     */
    private static HostPort advertised(TomlBlock block, String key, @Nullable String text, HostPort bound) {
        if (text == null) {
            return bound;
        }
        try {
            return HostPort.parse(HostPort.isHost(text) ? new HostPort(text, bound.port()).toString() : text);
        } catch (IllegalArgumentException e) {
            throw block.wrong(key, "\"" + text + "\" " + e.getMessage());
        }
    }

    /** Refuses a node whose ports clash with each other or with those of the nodes before. */
    private void refuseClashes(TomlBlock block, NodeConfig node) {
        for (Port port : List.of(
                new Port(block, node, "clientBindPort", node.client()),
                new Port(block, node, "rpcBindPort", node.rpc()),
                new Port(block, node, "httpBindPort", node.http()))) {
            ports.stream().filter(port::clashesWith).findFirst().ifPresent(earlier -> {
                throw block.wrong(
                        port.key(),
                        "is " + port.at().port() + ", the same as "
                                + earlier.block().name() + "." + earlier.key() + "; choose another port");
            });
            ports.add(port);
        }
    }
}
