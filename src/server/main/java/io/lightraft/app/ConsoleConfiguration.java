package io.lightraft.app;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.backup.save.BackupStatus;
import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.common.tls.Validity;
import io.lightraft.node.Replica;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.transport.HttpTransport;
import io.lightraft.server.console.ClusterView;
import io.lightraft.server.console.NodeAnswers;
import io.lightraft.server.console.NodeQuestions;
import io.lightraft.server.console.NodeReporter;
import io.lightraft.server.console.NodeReporter.Findings;
import io.lightraft.sql.Database;
import io.lightraft.sql.RequestLog;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.transaction.TransactionServer;
import io.lightraft.sql.watchdog.Watchdog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans that supply the console with data on this node and the others. */
@Configuration(proxyBeanMethods = false)
class ConsoleConfiguration {

    @Bean
    NodeReporter nodeReporter(
            NodeConfig node,
            Supplier<ReplicaStatus> status,
            Replica<?> replica,
            Quarantine quarantine,
            HttpTransport transport,
            RequestLog requests,
            SqliteStateMachine stateMachine,
            Watchdog watchdog,
            DurableLog log,
            @Nullable CertificateWatch certificates,
            @Nullable ContinuousBackup backup) {
        return new NodeReporter(
                status,
                replica::readLease,
                () -> {
                    BackupStatus saved = backup == null ? null : backup.status();
                    List<String> alarms = new ArrayList<>();
                    Stream.of(quarantine.alarm(), transport.otherClusters())
                            .filter(Objects::nonNull)
                            .forEach(alarms::add);
                    watchdog.wal().alarm().ifPresent(alarms::add);
                    if (saved != null
                            && backup != null
                            && backup.shouldRaiseAlarms()) { // or every node would repeat the alarm
                        saved.problems().forEach(alarm -> alarms.add("backup: " + alarm));
                    }
                    return new Findings(
                            quarantine.reason(),
                            alarms,
                            certificates == null ? null : daysLeft(certificates),
                            saved == null ? null : saved.unsavedSeconds());
                },
                requests.writes(),
                stateMachine.file(),
                stateMachine::databaseBytes,
                log::fileBytes);
    }

    private static @Nullable Long daysLeft(CertificateWatch certificates) {
        Instant now = Instant.now();
        return certificates.validities().values().stream()
                .flatMap(List::stream)
                .map((Validity validity) -> validity.daysLeft(now))
                .min(Long::compare)
                .orElse(null);
    }

    @Bean
    NodeQuestions nodeQuestions(NodeReporter reporter, RequestLog requests, TransactionServer transactions) {
        return new NodeQuestions(reporter, requests, transactions.stats().replays());
    }

    @Bean
    NodeAnswers nodeAnswers(
            NodeConfig node, Supplier<ReplicaStatus> status, HttpTransport transport, NodeQuestions questions) {
        PeerCalls peers = (peer, json, timeout) -> transport.call(peer, NodeQuestions.PATH, json, timeout);
        return new NodeAnswers(node.id(), status, peers, questions);
    }

    @Bean
    ClusterView clusterView(
            ClusterConfig cluster,
            NodeAnswers answers,
            Database database,
            SqliteStateMachine stateMachine,
            NodeOptions options) {
        return new ClusterView(
                cluster.name(), answers, database.plans(), stateMachine.rules().inForce(), options.upgrades());
    }
}
