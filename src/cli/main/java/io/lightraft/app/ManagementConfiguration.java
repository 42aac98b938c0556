package io.lightraft.app;

import io.lightraft.app.meter.BackupMeters;
import io.lightraft.app.meter.CertificateMeters;
import io.lightraft.app.meter.ClientMeters;
import io.lightraft.app.meter.DivergenceHealth;
import io.lightraft.app.meter.DivergenceMeters;
import io.lightraft.app.meter.FeedMeters;
import io.lightraft.app.meter.LeaseMeters;
import io.lightraft.app.meter.ReplicaMeters;
import io.lightraft.app.meter.StorageMeters;
import io.lightraft.app.meter.ThreadMeters;
import io.lightraft.app.meter.TransactionMeters;
import io.lightraft.app.meter.TransportMeters;
import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.common.Disks;
import io.lightraft.node.Replica;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.snapshot.Snapshots;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.transport.HttpTransport;
import io.lightraft.server.admin.AdminConfiguration;
import io.lightraft.server.http.actuator.ActuatorConfiguration;
import io.lightraft.server.http.actuator.BackupHealth;
import io.lightraft.server.http.actuator.ReadersHealth;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.watchdog.Watchdog;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.application.DiskSpaceHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.unit.DataSize;

/** The actuator and {@code /admin}. They live in a child context that starts once the node is serving. */
@Configuration(proxyBeanMethods = false)
// With an application's or the tests' libraries on the class path, Spring would configure a DataSource or a second
// node.
@EnableAutoConfiguration(
        excludeName = {
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "io.lightraft.jdbc.spring.ChangeListenersAutoConfiguration",
            "io.lightraft.embedded.LightraftAutoConfiguration"
        })
@Import({
    ActuatorConfiguration.class,
    AdminConfiguration.class,
    ReplicaMeters.class,
    ClientMeters.class,
    ThreadMeters.class,
    TransactionMeters.class
})
class ManagementConfiguration {

    /** With less free disk space a node's health is DOWN. This is also Spring Boot's default. */
    private static final int MIN_FREE_MEGABYTES = 10;

    @Bean
    LeaseMeters leaseMeters(Replica<?> replica) {
        return new LeaseMeters(replica::readLease);
    }

    @Bean
    MeterBinder storageMeters(
            Replica<List<StatementResult>> replica,
            Snapshots snapshots,
            DurableLog log,
            SqliteStateMachine stateMachine) {
        return new StorageMeters(replica, snapshots, log, stateMachine.file());
    }

    @Bean
    FeedMeters feedMeters(ChangeFeed feed) {
        return new FeedMeters(() -> feed);
    }

    @Bean
    MeterBinder certificateMeters(CertificateWatch certificates) {
        return new CertificateMeters(certificates::validities);
    }

    @Bean
    MeterBinder backupMeters(@Nullable ContinuousBackup backup) {
        return backup == null ? registry -> {} : new BackupMeters(() -> backup);
    }

    @Bean
    HealthIndicator backupHealthIndicator(@Nullable ContinuousBackup backup) {
        return new BackupHealth(() -> backup);
    }

    @Bean
    MeterBinder transportMeters(HttpTransport transport) {
        return new TransportMeters(transport::otherClusters);
    }

    @Bean
    MeterBinder divergenceMeters(Quarantine quarantine) {
        return new DivergenceMeters(() -> quarantine);
    }

    /** {@code otherClusters} in /actuator/health. Never DOWN, because the side with a quorum keeps serving. */
    @Bean
    HealthIndicator otherClustersHealthIndicator(HttpTransport transport) {
        return () -> {
            String alarm = transport.otherClusters();
            return alarm == null
                    ? Health.up().build()
                    : Health.up().withDetail("alarm", alarm).build();
        };
    }

    @Bean
    HealthIndicator readersHealthIndicator(Watchdog watchdog) {
        return new ReadersHealth(() -> Optional.of(watchdog));
    }

    /** {@code diskSpace} in /actuator/health. Checks the disk with the data, not that of the working directory. */
    @Bean
    HealthIndicator diskSpaceHealthIndicator(SqliteStateMachine stateMachine) {
        return new DiskSpaceHealthIndicator(
                Disks.directoryOf(stateMachine.file()).toFile(), DataSize.ofMegabytes(MIN_FREE_MEGABYTES));
    }

    /** {@code certificates} in /actuator/health. Never DOWN: a certificate that expires tomorrow works today. */
    @Bean
    HealthIndicator certificatesHealthIndicator(CertificateWatch certificates) {
        return () -> {
            Health.Builder health = Health.up();
            certificates
                    .validities()
                    .forEach((port, all) -> health.withDetail(
                            port,
                            all.stream()
                                    .map(validity -> Map.of(
                                            "file", validity.file(),
                                            "subject", validity.subject(),
                                            "until", validity.until().toString(),
                                            "daysLeft", validity.daysLeft(Instant.now())))
                                    .toList()));
            return health.build();
        };
    }

    @Bean
    HealthIndicator divergenceHealthIndicator(Quarantine quarantine) {
        return new DivergenceHealth(() -> quarantine);
    }
}
