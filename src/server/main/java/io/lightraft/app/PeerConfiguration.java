package io.lightraft.app;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.common.tls.Tls;
import io.lightraft.node.Replica;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.transport.HttpTransport;
import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.TransportConfig;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans that a node uses to talk to the other nodes. */
@Configuration(proxyBeanMethods = false)
class PeerConfiguration {

    @Bean
    UUID incarnation() {
        return UUID.randomUUID();
    }

    @Bean
    @Nullable
    Tls peerTls(ClusterConfig cluster, NodeOptions options) {
        return SecurityFiles.peerTls(cluster.security(), options.howTo());
    }

    @Bean
    HttpTransport transport(
            ClusterConfig cluster,
            NodeConfig node,
            UUID incarnation,
            SqliteStateMachine stateMachine,
            DurableLog log,
            @Nullable Tls peerTls,
            NodeOptions options) {
        String version = String.valueOf(Replica.class.getPackage().getImplementationVersion());
        TransportConfig config = TransportConfig.of(
                cluster.name(),
                node.member().raftId(),
                version,
                incarnation,
                cluster.raft().electionTimeoutMs());
        Lineage lineage = new Lineage(() -> log.lastIndex() == 0 ? Lineage.NONE : stateMachine.lineage());
        return new HttpTransport(config.withLineage(lineage), peerTls, options.howTo());
    }
}
