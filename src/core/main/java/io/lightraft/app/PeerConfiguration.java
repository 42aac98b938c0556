package io.lightraft.app;

import io.lightraft.config.ClusterConfig;
import io.lightraft.config.NodeConfig;
import io.lightraft.node.Replica;
import io.lightraft.sql.state.SqliteStateMachine;
import io.lightraft.storage.DurableLog;
import io.lightraft.tls.Tls;
import io.lightraft.transport.HttpTransport;
import io.lightraft.transport.peer.Lineage;
import io.lightraft.transport.peer.TransportConfig;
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
    Tls peerTls(ClusterConfig cluster) {
        return SecurityFiles.peerTls(cluster.security());
    }

    @Bean
    HttpTransport transport(
            ClusterConfig cluster,
            NodeConfig node,
            UUID incarnation,
            SqliteStateMachine stateMachine,
            DurableLog log,
            @Nullable Tls peerTls) {
        String version = String.valueOf(Replica.class.getPackage().getImplementationVersion());
        TransportConfig config = TransportConfig.of(
                cluster.name(),
                node.member().raftId(),
                version,
                incarnation,
                cluster.raft().electionTimeoutMs());
        Lineage lineage = new Lineage(() -> log.lastIndex() == 0 ? Lineage.NONE : stateMachine.lineage());
        return new HttpTransport(config.withLineage(lineage), peerTls);
    }
}
