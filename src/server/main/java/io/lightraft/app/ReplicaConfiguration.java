package io.lightraft.app;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.DriverConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.RaftTimings;
import io.lightraft.app.start.NodeOrder;
import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.node.Replica;
import io.lightraft.node.ReplicaParts;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.health.DiskSpaceMonitor;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.snapshot.SnapshotFiles;
import io.lightraft.node.snapshot.SnapshotIntake;
import io.lightraft.node.snapshot.Snapshots;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.transport.HttpTransport;
import io.lightraft.node.transport.RpcListener;
import io.lightraft.server.http.HttpListener;
import io.lightraft.server.tcp.QueryListener;
import io.lightraft.sql.Database;
import io.lightraft.sql.ReaderPool;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.transaction.TransactionServer;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans of the replica, which takes part in Raft and applies what is committed. */
@Configuration(proxyBeanMethods = false)
class ReplicaConfiguration {

    @Bean
    Replica<List<StatementResult>> replica(
            ClusterConfig cluster,
            NodeConfig node,
            UUID incarnation,
            SqliteStateMachine stateMachine,
            DurableLog log,
            HttpTransport transport,
            Quarantine quarantine,
            Snapshots snapshots,
            NodeOptions options) {
        NodeOrder.check(cluster, node, stateMachine.applied().members());
        RaftTimings timings = cluster.raft();
        ReplicaConfig config = ReplicaConfig.of(
                node.id(),
                cluster.members(),
                timings.heartbeatIntervalMs(),
                timings.electionTimeoutMs(),
                timings.logEntries());
        return new Replica<>(
                config.with(options.upgrades(), timings.verifyIntervalMs(), options.howTo()),
                incarnation,
                new ReplicaParts<>(stateMachine, quarantine, log, transport, snapshots),
                options.onFailure());
    }

    @Bean
    Snapshots snapshots(
            NodeConfig node,
            SnapshotFiles files,
            SqliteStateMachine stateMachine,
            DurableLog log,
            HttpTransport transport) {
        return new Snapshots(files, stateMachine, log, transport.snapshotSender(), node.id());
    }

    @Bean
    SnapshotIntake snapshotIntake(
            SnapshotFiles files, SqliteStateMachine stateMachine, Replica<List<StatementResult>> replica) {
        return new SnapshotIntake(files, stateMachine, replica.frames());
    }

    @Bean(initMethod = "start")
    DiskSpaceMonitor diskSpaceWatch(
            ClusterConfig cluster,
            NodeConfig node,
            Replica<List<StatementResult>> replica,
            SqliteStateMachine stateMachine) {
        DriverConfig driver = cluster.driver();
        List<Path> disks = List.of(driver.log(node.index()), driver.directory());
        return new DiskSpaceMonitor(
                node.id(),
                disks,
                driver.minFreeBytes(),
                stateMachine::reusableBytes,
                replica::lost,
                replica::lowOnDisk);
    }

    /** Supplies this node's status to the HTTP interface and the actuator. */
    @Bean
    Supplier<ReplicaStatus> status(Replica<List<StatementResult>> replica) {
        return replica::status;
    }

    @Bean
    NodeLifecycle nodeLifecycle(
            NodeConfig node,
            HttpTransport transport,
            Replica<List<StatementResult>> replica,
            @Nullable RpcListener rpcListener,
            @Nullable HttpListener httpListener,
            @Nullable QueryListener queryListener,
            TransactionServer transactions,
            Database database,
            ReaderPool readers,
            ChangeFeed feed,
            @Nullable ContinuousBackup backup) {
        return new NodeLifecycle(
                transport,
                replica,
                rpcListener,
                httpListener,
                queryListener,
                transactions,
                database.unfinishedWork(),
                readers,
                feed,
                database.upkeep(),
                backup);
    }
}
