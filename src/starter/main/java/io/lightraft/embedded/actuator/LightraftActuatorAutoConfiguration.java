package io.lightraft.embedded.actuator;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.meter.BackupMeters;
import io.lightraft.app.meter.DivergenceHealth;
import io.lightraft.app.meter.DivergenceMeters;
import io.lightraft.app.meter.FeedMeters;
import io.lightraft.app.meter.LeaseMeters;
import io.lightraft.app.meter.ReplicaMeters;
import io.lightraft.app.meter.StorageMeters;
import io.lightraft.app.meter.TransactionMeters;
import io.lightraft.app.meter.TransportMeters;
import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftAutoConfiguration;
import io.lightraft.node.Replica;
import io.lightraft.node.api.LeaseReport;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.snapshot.Snapshots;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.transport.HttpTransport;
import io.lightraft.server.http.actuator.ActuatorConfiguration;
import io.lightraft.server.http.actuator.BackupHealth;
import io.lightraft.server.http.actuator.ReadersHealth;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.transaction.TransactionServer;
import io.lightraft.sql.watchdog.Watchdog;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.EndpointFilter;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.jmx.ExposableJmxEndpoint;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.application.DiskSpaceHealthIndicator;
import org.springframework.boot.health.autoconfigure.application.DiskSpaceHealthIndicatorProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Adds the node's health, metrics and operations to the application's actuator, if it has one. */
@AutoConfiguration(
        after = LightraftAutoConfiguration.class,
        beforeName =
                "org.springframework.boot.health.autoconfigure.application.DiskSpaceHealthContributorAutoConfiguration")
@ConditionalOnClass({Endpoint.class, HealthIndicator.class})
@ConditionalOnBean(EmbeddedNode.class)
public class LightraftActuatorAutoConfiguration extends ActuatorConfiguration {

    /** The status is no bean, because Spring Cloud Function takes every Supplier bean for one of the application's. */
    LightraftActuatorAutoConfiguration(EmbeddedNode node) {
        super(node::lastStatus);
    }

    @Bean
    HealthIndicator divergenceHealthIndicator(EmbeddedNode node) {
        return new DivergenceHealth(() -> node.part(Quarantine.class));
    }

    @Bean
    HealthIndicator lightraftBackupHealthIndicator(EmbeddedNode node) {
        return new BackupHealth(() -> node.part(ContinuousBackup.class));
    }

    /** Spring Boot's own would watch the working directory, which in a container is on another disk than the data. */
    @Bean
    @ConditionalOnMissingBean(name = "diskSpaceHealthIndicator")
    @ConditionalOnEnabledHealthIndicator("diskspace")
    DiskSpaceHealthIndicator diskSpaceHealthIndicator(EmbeddedNode node, Environment environment) {
        DiskSpaceHealthIndicatorProperties disk = new DiskSpaceHealthIndicatorProperties();
        ClusterConfig cluster = node.part(ClusterConfig.class);
        if (cluster != null) {
            disk.setPath(cluster.driver().directory().toFile());
        }
        Binder.get(environment).bind("management.health.diskspace", Bindable.ofInstance(disk));
        return new DiskSpaceHealthIndicator(disk.getPath(), disk.getThreshold());
    }

    @Bean
    LightraftEndpoint lightraftEndpoint(EmbeddedNode node) {
        return new LightraftEndpoint(node);
    }

    @Bean
    OperationInvokerAdvisor lightraftKnownArguments() {
        return new KnownArguments();
    }

    @Bean
    OpenBackupWarning lightraftOpenBackupWarning(ApplicationContext context) {
        return new OpenBackupWarning(context);
    }

    @Bean
    EndpointFilter<ExposableWebEndpoint> lightraftWebExposure(Environment environment) {
        return endpoint -> new ExplicitExposure(environment).allows(endpoint, "web");
    }

    @Bean
    EndpointFilter<ExposableJmxEndpoint> lightraftJmxExposure(Environment environment) {
        return endpoint -> new ExplicitExposure(environment).allows(endpoint, "jmx");
    }

    @Bean
    HealthIndicator lightraftReadersHealthIndicator(EmbeddedNode node) {
        return new ReadersHealth(() -> Optional.ofNullable(node.part(Watchdog.class)));
    }

    /** Registers the node's metrics, under the names in docs/monitoring.md. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class Meters {

        @Bean
        MeterBinder lightraftReplicaMeters(EmbeddedNode node) {
            return new ReplicaMeters(node::lastStatus);
        }

        @Bean
        MeterBinder lightraftLeaseMeters(EmbeddedNode node) {
            return new LeaseMeters(() -> {
                Replica<?> replica = node.part(Replica.class);
                return replica == null ? LeaseReport.NONE : replica.readLease();
            });
        }

        @Bean
        MeterBinder lightraftStorageMeters(EmbeddedNode node) {
            return registry -> {
                Replica<?> replica = node.part(Replica.class);
                Snapshots snapshots = node.part(Snapshots.class);
                DurableLog log = node.part(DurableLog.class);
                SqliteStateMachine machine = node.part(SqliteStateMachine.class);
                if (replica != null && snapshots != null && log != null && machine != null) {
                    new StorageMeters(replica, snapshots, log, machine.file()).bindTo(registry);
                }
            };
        }

        @Bean
        MeterBinder lightraftTransactionMeters(EmbeddedNode node) {
            return registry -> {
                TransactionServer transactions = node.part(TransactionServer.class);
                if (transactions != null) {
                    new TransactionMeters(transactions).bindTo(registry);
                }
            };
        }

        @Bean
        MeterBinder lightraftBackupMeters(EmbeddedNode node) {
            return node.part(ContinuousBackup.class) == null
                    ? registry -> {}
                    : new BackupMeters(() -> node.part(ContinuousBackup.class));
        }

        @Bean
        FeedMeters lightraftFeedMeters(EmbeddedNode node) {
            return new FeedMeters(() -> node.part(ChangeFeed.class));
        }

        @Bean
        MeterBinder lightraftTransportMeters(EmbeddedNode node) {
            return new TransportMeters(() -> otherClusters(node));
        }

        @Bean
        MeterBinder lightraftDivergenceMeters(EmbeddedNode node) {
            return new DivergenceMeters(() -> node.part(Quarantine.class));
        }

        private static @Nullable String otherClusters(EmbeddedNode node) {
            HttpTransport transport = node.part(HttpTransport.class);
            return transport == null ? null : transport.otherClusters();
        }
    }
}
