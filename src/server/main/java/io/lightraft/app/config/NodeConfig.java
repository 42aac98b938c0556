package io.lightraft.app.config;

import io.lightraft.common.HostPort;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;

/**
 * A {@code [[nodes]]} block: what the node listens on, and where others reach it.
 *
 * @param index the position of the block in the file, from 0
 * @param client the bind address for nc
 * @param rpc the bind address for other nodes
 * @param http the bind address for SQL over HTTP, admin and actuator
 * @param advertisedRpc where peers reach {@code rpc}; never a wildcard in a cluster of several nodes
 * @param advertisedHttp where others reach {@code http}
 */
public record NodeConfig(
        int index, HostPort client, HostPort rpc, HostPort http, HostPort advertisedRpc, HostPort advertisedHttp) {

    public NodeId id() {
        return NodeId.of(index);
    }

    public Member member() {
        HostPort reachableClient = client.isWildcard() ? new HostPort(advertisedRpc.host(), client.port()) : client;
        return new Member(id(), text(reachableClient), text(advertisedRpc), text(advertisedHttp));
    }

    /** Formats an address. Returns "" for a port that the node doesn't open, as in an embedded node. */
    private static String text(HostPort at) {
        return at.port() == 0 ? "" : at.toString();
    }
}
