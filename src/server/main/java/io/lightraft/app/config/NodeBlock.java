package io.lightraft.app.config;

import io.lightraft.common.HostPort;
import org.jspecify.annotations.Nullable;

/** A {@code [[nodes]]} block as the user wrote it. Defaults and checks turn it into a {@link NodeConfig}. */
record NodeBlock(
        String clientBindAddress,
        @Range(max = HostPort.MAX_PORT) int clientBindPort,
        String rpcBindAddress,
        @Range(max = HostPort.MAX_PORT) int rpcBindPort,
        String httpBindAddress,
        @Range(max = HostPort.MAX_PORT) int httpBindPort,
        @Nullable String rpcAdvertiseAddress,
        @Nullable String httpAdvertiseAddress) {

    static final int FIRST_HTTP_PORT = 4001;
    private static final String LOOPBACK = "127.0.0.1";

    /** The defaults for keys that are left out. */
    static NodeBlock defaults(int index) {
        return new NodeBlock(LOOPBACK, 0, LOOPBACK, 0, LOOPBACK, FIRST_HTTP_PORT + index, null, null);
    }
}
