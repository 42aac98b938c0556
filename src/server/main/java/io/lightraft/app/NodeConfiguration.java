package io.lightraft.app;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.server.admin.ClusterAdmin;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * The beans of one node, from its disk up to its SQL engine; read the imported classes in order. Each port has its own
 * configuration, because not every node opens all ports. Each node has its own Spring context, even when several share
 * a process. {@link Node} adds the {@link ClusterConfig}, the {@link NodeConfig} and the {@link NodeOptions} to it.
 *
 * <p>There is no auto-configuration here, because it takes longer than starting the whole node. See {@link
 * ManagementConfiguration}.
 */
@Configuration(proxyBeanMethods = false)
@Import({
    StorageConfiguration.class,
    PeerConfiguration.class,
    ReplicaConfiguration.class,
    SqlConfiguration.class,
    BackupConfiguration.class,
    ConsoleConfiguration.class,
    ClusterAdmin.class
})
class NodeConfiguration {}
