package io.lightraft.app;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.Limits;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.common.tls.Tls;
import io.lightraft.node.Replica;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Login;
import io.lightraft.server.local.OperatorNodes;
import io.lightraft.server.tcp.QueryListener;
import io.lightraft.server.tcp.QueryListenerOptions;
import io.lightraft.sql.Database;
import io.lightraft.sql.command.StatementResult;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The beans of the port for nc. */
@Configuration(proxyBeanMethods = false)
@Import(AccessConfiguration.class)
class NcConfiguration {

    private static final long CLIENT_WRITE_TIMEOUT_MILLIS = 600_000;

    @Bean
    QueryListener.Binding queryBinding(NodeConfig node, @Nullable Tls clientTls) {
        return new QueryListener.Binding(
                node.client().host(),
                node.client().port(),
                clientTls == null ? null : clientTls.context().getSocketFactory());
    }

    @Bean(destroyMethod = "close")
    QueryListener queryListener(
            ClusterConfig cluster,
            QueryListener.Binding binding,
            Database database,
            OperatorNodes operators,
            RequestMemory memory,
            Replica<List<StatementResult>> replica,
            Login login)
            throws IOException {
        Limits limits = cluster.limits();
        return new QueryListener(
                binding,
                database,
                operators,
                memory,
                replica::status,
                new QueryListenerOptions(
                        limits.lineBytes(), limits.sessions(), CLIENT_WRITE_TIMEOUT_MILLIS, limits.timeoutMs()),
                login);
    }
}
