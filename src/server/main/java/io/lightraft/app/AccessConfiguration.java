package io.lightraft.app;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.common.tls.Tls;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Users;
import io.lightraft.sql.Database;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans for logins and for the encryption of the ports that clients use. */
@Configuration(proxyBeanMethods = false)
class AccessConfiguration {

    @Bean
    @Nullable
    Tls clientTls(ClusterConfig cluster) {
        return SecurityFiles.clientTls(cluster.security());
    }

    @Bean
    CertificateWatch certificateWatch(NodeConfig node, @Nullable Tls clientTls, @Nullable Tls peerTls) {
        return new CertificateWatch(node.id(), clientTls, peerTls);
    }

    @Bean
    Users users(
            ClusterConfig cluster,
            SqliteStateMachine stateMachine,
            Supplier<ReplicaStatus> status,
            Database database,
            NodeOptions options) {
        return new Users(
                stateMachine::registry,
                () -> status.get().role() == NodeRole.BLANK,
                database.commands()::register,
                SecurityFiles.adminPassword(cluster.security(), options.howTo()));
    }

    @Bean
    Login login(Users users) {
        return new Login(users);
    }
}
