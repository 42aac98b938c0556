package io.lightraft.app;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.backup.dump.Backups;
import io.lightraft.common.tls.Tls;
import io.lightraft.load.DiskSpaceOnNodes;
import io.lightraft.load.DiskSpaceOnNodes.Disk;
import io.lightraft.load.Loads;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.Replicator;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.NodeClient;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Route;
import io.lightraft.server.changes.ChangesApi;
import io.lightraft.server.console.ClusterState;
import io.lightraft.server.console.ClusterView;
import io.lightraft.server.console.ConsolePages;
import io.lightraft.server.console.NodeReport;
import io.lightraft.server.hrana.HranaApi;
import io.lightraft.server.http.BrowserGuard;
import io.lightraft.server.http.HttpApi;
import io.lightraft.server.http.HttpListener;
import io.lightraft.server.local.OperatorNodes;
import io.lightraft.sql.Database;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.transaction.Contention;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The beans of the http port: SQL for the clients of rqlite and libSQL, backups and loads. */
@Configuration(proxyBeanMethods = false)
@Import(AccessConfiguration.class)
class HttpConfiguration {

    /** The routes of {@link HttpApi}. */
    record ApiRoutes(List<Route> routes) {}

    /** All routes except those of {@code /actuator} and {@code /admin}, which the listener adds. */
    record ClientRoutes(List<Route> routes) {}

    @Bean
    ClientWatch clientWatch() {
        return new ClientWatch();
    }

    @Bean
    BodyReader bodyReader(ClusterConfig cluster, RequestMemory memory) {
        return new BodyReader(cluster.limits().requestBytes(), memory);
    }

    @Bean
    NodeClient nodeClient(@Nullable Tls clientTls) {
        return new NodeClient(clientTls);
    }

    @Bean(initMethod = "start", destroyMethod = "stop")
    ClusterJoin clusterJoin(
            ClusterConfig cluster,
            NodeConfig node,
            Supplier<ReplicaStatus> status,
            NodeClient nodeClient,
            NodeOptions options) {
        return new ClusterJoin(
                cluster, node, status, nodeClient, SecurityFiles.adminPassword(cluster.security(), options.howTo()));
    }

    @Bean
    HranaApi.Node hranaNode(
            ClusterConfig cluster,
            NodeConfig node,
            Supplier<ReplicaStatus> status,
            Replicator<?> replicator,
            Contention contention) {
        return new HranaApi.Node(
                node.id(),
                status,
                replicator::leadership,
                Duration.ofMillis(cluster.limits().transactionIdleContendedMs()),
                contention::isAwaited);
    }

    @Bean
    HranaApi hranaApi(
            HranaApi.Node node,
            Database database,
            BodyReader bodies,
            ClientWatch clients,
            NodeClient nodes,
            Login login) {
        return new HranaApi(node, database, bodies, clients, nodes, login);
    }

    @Bean
    Loads loads(
            ClusterConfig cluster,
            NodeConfig node,
            Database database,
            SqliteStateMachine stateMachine,
            ClusterView nodes) {
        DiskSpaceOnNodes room = new DiskSpaceOnNodes(() -> nodes.state().nodes().stream()
                .map(member -> new Disk(member.nodeId(), member.votes(), freeBytes(member, node)))
                .toList());
        return new Loads(database, stateMachine, cluster.driver().snapshots(node.index()), room);
    }

    private static @Nullable Long freeBytes(ClusterState.Node member, NodeConfig self) {
        NodeReport report = member.report();
        return report == null || member.nodeId().equals(self.id()) ? null : Long.valueOf(report.diskFreeBytes());
    }

    @Bean
    ApiRoutes apiRoutes(
            Database database,
            Supplier<ReplicaStatus> status,
            BodyReader bodies,
            ClientWatch clients,
            Backups backups,
            Loads loads) {
        return new ApiRoutes(HttpApi.routes(database, status, bodies, clients, backups, loads));
    }

    @Bean
    ClientRoutes clientRoutes(
            Database database,
            Login login,
            ClientWatch clients,
            @Nullable ConsolePages console,
            HranaApi hrana,
            OperatorNodes operators,
            Backups backups,
            ApiRoutes api) {
        List<Route> routes = new ArrayList<>();
        if (console != null) {
            routes.addAll(console.routes());
            routes.addAll(hrana.consoleRoutes(operators, backups.directory()));
        }
        routes.add(new ChangesApi(database.changes(), login, clients).route());
        routes.addAll(hrana.routes());
        routes.addAll(api.routes());
        return new ClientRoutes(routes);
    }

    @Bean
    BrowserGuard browserGuard(ClusterConfig cluster, Supplier<ReplicaStatus> status, NodeOptions options) {
        return new BrowserGuard(cluster.http().allowedOrigins(), cluster.httpHosts(), status, options.howTo());
    }

    @Bean
    HttpListener httpListener(
            NodeConfig node,
            BrowserGuard guard,
            Login login,
            ClientWatch clients,
            ClientRoutes routes,
            @Nullable Tls clientTls)
            throws IOException {
        HttpListener.Binding binding =
                new HttpListener.Binding(node.http().host(), node.http().port(), clientTls);
        return new HttpListener(binding, node.id(), guard, login, clients, routes.routes());
    }
}
