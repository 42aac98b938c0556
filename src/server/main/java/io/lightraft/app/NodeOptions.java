package io.lightraft.app;

import io.lightraft.common.HowTo;
import io.lightraft.node.api.UpgradePolicy;
import io.lightraft.server.RequestMemory;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;

/**
 * What a program gives to a node that it starts: memory, ports, and a failure callback.
 *
 * @param heapBytes the node's share of the heap
 * @param requests the memory for large requests, shared by all nodes of a process
 * @param ports the ports that the node opens
 * @param howTo the advice that the node's messages give
 * @param driverProperties those of the application that the node runs in, which nc and the console follow
 * @param onFailure called once, on one of the node's threads, when the node can't continue; must not wait for the node
 *     to stop
 * @param parent the parent of the node's Spring context, or null
 */
public record NodeOptions(
        long heapBytes,
        RequestMemory requests,
        Set<Port> ports,
        UpgradePolicy upgrades,
        HowTo howTo,
        Map<String, String> driverProperties,
        Consumer<Throwable> onFailure,
        @Nullable ApplicationContext parent) {

    /** A port of a node. */
    public enum Port {
        /** The port for other nodes. */
        RPC,
        /** The port for SQL over HTTP. */
        HTTP,
        /** The port for people with nc. */
        NC
    }

    public NodeOptions {
        ports = Set.copyOf(ports);
    }
}
