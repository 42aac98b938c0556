package io.lightraft.app;

import io.lightraft.app.NodeOptions.Port;
import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.server.RequestMemory;
import io.lightraft.sql.connection.NativeLibrary;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/**
 * One node of a cluster, which any program can start, stop, and start again. It has its own files, threads and ports, and
 * leaves the program's settings and logging alone. Its parts live in a Spring context of its own, see {@link
 * NodeConfiguration}. Thread-safe.
 */
public final class Node {

    private final ClusterConfig cluster;
    private final NodeConfig config;
    private final NodeOptions options;
    private volatile @Nullable ConfigurableApplicationContext context;

    /**
     * Creates a node without starting it.
     *
     * @param config the configuration of one of the cluster's nodes
     */
    public Node(ClusterConfig cluster, NodeConfig config, NodeOptions options) {
        this.cluster = cluster;
        this.config = config;
        this.options = options;
    }

    public NodeConfig config() {
        return config;
    }

    /** Starts the node and returns when its ports are open. It may not know a leader yet. Throws if it can't start. */
    public synchronized void start() {
        if (context != null) {
            return;
        }
        String before = MDC.get("node");
        MDC.put("node", config.id().toString());
        AnnotationConfigApplicationContext starting = new AnnotationConfigApplicationContext();
        try {
            NativeLibrary.load(cluster.driver().directory());
            starting.setParent(options.parent());
            starting.registerBean(ClusterConfig.class, () -> cluster);
            starting.registerBean(NodeConfig.class, () -> config);
            starting.registerBean(NodeOptions.class, () -> options);
            starting.registerBean(RequestMemory.class, options::requests);
            starting.register(NodeConfiguration.class);
            options.ports().stream().map(Node::configuration).forEach(starting::register);
            InnerContexts.refresh(starting);
            context = starting;
        } finally {
            if (context == null) {
                starting.close();
            }
            if (before == null) {
                MDC.remove("node");
            } else {
                MDC.put("node", before);
            }
        }
    }

    private static Class<?> configuration(Port port) {
        return switch (port) {
            case RPC -> RpcConfiguration.class;
            case HTTP -> HttpConfiguration.class;
            case NC -> NcConfiguration.class;
        };
    }

    /** Stops the node: transfers the leadership, answers the requests that are under way, and closes files and ports. */
    public void stop() {
        ConfigurableApplicationContext stopping;
        synchronized (this) {
            stopping = context;
            context = null;
        }
        if (stopping != null) {
            stopping.close();
        }
    }

    /** Returns one of the node's beans, or null if it has no such bean or isn't running. Each start makes new beans. */
    public <T> @Nullable T bean(Class<T> type) {
        ConfigurableApplicationContext running = context; // no lock: don't wait for a start in progress
        return running == null ? null : running.getBeanProvider(type).getIfAvailable();
    }

    public ConfigurableApplicationContext context() {
        ConfigurableApplicationContext running = context;
        if (running == null) {
            throw new IllegalStateException("node " + config.index() + " is not running");
        }
        return running;
    }
}
