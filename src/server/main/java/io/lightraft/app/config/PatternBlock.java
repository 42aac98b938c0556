package io.lightraft.app.config;

import io.lightraft.common.HostPort;

/** A {@code [[nodes]]} block with {@code count}, as the user wrote it. It becomes a {@link NodePattern}. */
record PatternBlock(
        @Range(max = NodePattern.MAX_NODES) int count,
        boolean readReplicas,
        String host,
        String clientBindAddress,
        @Range(max = HostPort.MAX_PORT) int clientBindPort,
        String rpcBindAddress,
        @Range(max = HostPort.MAX_PORT) int rpcBindPort,
        String httpBindAddress,
        @Range(max = HostPort.MAX_PORT) int httpBindPort) {

    private static final String ALL_ADDRESSES = "0.0.0.0";

    /** The defaults. Ports bind to all addresses, because each node has its own machine and must be reachable. */
    static final PatternBlock DEFAULT = new PatternBlock(
            0, false, "", ALL_ADDRESSES, 0, ALL_ADDRESSES, 0, ALL_ADDRESSES, NodeBlock.FIRST_HTTP_PORT);
}
