package io.lightraft.node.transport.peer;

import io.lightraft.common.NodeId;
import okhttp3.HttpUrl;

/**
 * Another node, and the address of its rpc port.
 *
 * @param id its raft id (the node's index + 1)
 */
public record Peer(long id, String host, int port) {

    /** Creates a peer from its raft id and its {@code host:port}. An IPv6 host is in brackets. */
    public static Peer of(long id, String address) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        return new Peer(
                id,
                bracketed ? host.substring(1, host.length() - 1) : host,
                Integer.parseInt(address.substring(colon + 1)));
    }

    /** The URL of a path on its rpc port. */
    public HttpUrl url(String path) {
        return new HttpUrl.Builder()
                .scheme("http")
                .host(host)
                .port(port)
                .encodedPath(path)
                .build();
    }

    /** The node's number in the configuration, by which people know it. */
    public NodeId nodeId() {
        return NodeId.ofRaftId(id);
    }
}
