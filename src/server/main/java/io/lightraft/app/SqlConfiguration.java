package io.lightraft.app;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.backup.dump.Backups;
import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.common.PendingAnswer;
import io.lightraft.node.Replica;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.transport.HttpTransport;
import io.lightraft.node.transport.PeerCallServlet;
import io.lightraft.server.local.OperatorNodes;
import io.lightraft.sql.Database;
import io.lightraft.sql.LocalTransactionFates;
import io.lightraft.sql.ReaderPool;
import io.lightraft.sql.RequestLog;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.feed.read.Claims;
import io.lightraft.sql.transaction.Contention;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.TransactionServer;
import io.lightraft.sql.transaction.connection.UnseenWrites;
import io.lightraft.sql.watchdog.Watchdog;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans for SQL on top of the replica: reads, writes, transactions. */
@Configuration(proxyBeanMethods = false)
class SqlConfiguration {

    private static final int MAX_READERS = 32;

    @Bean
    Watchdog watchdog(SqliteStateMachine stateMachine) {
        return new Watchdog(stateMachine);
    }

    @Bean
    ReaderPool readers(SqliteStateMachine stateMachine, Watchdog watchdog) {
        return new ReaderPool(stateMachine, watchdog, MAX_READERS);
    }

    @Bean
    TransactionServer transactionServer(
            ClusterConfig cluster,
            Replica<List<StatementResult>> replica,
            SqliteStateMachine stateMachine,
            HttpTransport transport,
            Watchdog watchdog) {
        return new TransactionServer(
                replica,
                stateMachine,
                (peer, json, timeout) -> transport.call(peer, UnseenWrites.PATH, json, timeout),
                watchdog,
                cluster.limits().transactions(),
                cluster.driver().minFreeBytes());
    }

    /** The threads for statements in transactions. They have their own pool, because they wait for each other. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService transactionThreads(NodeConfig node) {
        return Executors.newCachedThreadPool(new DaemonThreads(node.id(), "transaction"));
    }

    @Bean
    RequestLog requestLog(ClusterConfig cluster, SqliteStateMachine stateMachine) {
        return new RequestLog(
                Duration.ofMillis(cluster.limits().slowStatementMs()), stateMachine.analyzer()::isInSchema);
    }

    @Bean
    TransactionClient transactionClient(
            NodeConfig node,
            Replica<List<StatementResult>> replica,
            ReaderPool readers,
            TransactionServer server,
            HttpTransport transport,
            ExecutorService transactionThreads) {
        PeerCalls peers = new PeerCalls() {
            @Override
            public byte[] call(NodeId peer, byte[] json, Duration timeout) throws IOException {
                return transport.call(peer, PeerCallServlet.TRANSACTION, json, timeout);
            }

            @Override
            public Optional<PendingAnswer<byte[]>> trySend(NodeId peer, byte[] json) {
                return transport.trySend(peer, PeerCallServlet.TRANSACTION, json);
            }
        };
        return new TransactionClient(
                node.id(), replica, server, peers, transactionThreads, new LocalTransactionFates(node.id(), readers));
    }

    @Bean
    Contention contention(
            NodeConfig node,
            Replica<List<StatementResult>> replica,
            TransactionServer server,
            HttpTransport transport) {
        PeerCalls peers = (peer, json, timeout) -> transport.call(peer, Contention.PATH, json, timeout);
        return new Contention(node.id(), replica, server, peers);
    }

    @Bean
    Database.Cluster databaseCluster(
            Replica<List<StatementResult>> replica,
            SqliteStateMachine stateMachine,
            TransactionClient transactions,
            HttpTransport transport) {
        PeerCalls claims = (peer, json, timeout) -> transport.call(peer, Claims.PATH, json, timeout);
        return new Database.Cluster(
                replica, transactions, claims, stateMachine.rules().inForce());
    }

    @Bean
    Database database(ClusterConfig config, Database.Cluster cluster, ReaderPool readers, RequestLog requestLog) {
        return new Database(cluster, readers, config.limits().transactions(), requestLog);
    }

    @Bean
    OperatorNodes operatorNodes(NodeConfig node, Database database, NodeOptions options) {
        return new OperatorNodes(node.id(), database, options.driverProperties());
    }

    @Bean
    ChangeFeed changeFeed(Database database) {
        return database.changes();
    }

    @Bean
    Backups backups(ClusterConfig cluster, NodeConfig node, Database database, SqliteStateMachine stateMachine) {
        return new Backups(database, stateMachine, cluster.driver().snapshots(node.index()));
    }
}
