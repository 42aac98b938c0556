package io.lightraft.app;

import io.lightraft.app.config.BackupConfig;
import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.backup.save.BackupOptions;
import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.node.Replica;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.transport.HttpTransport;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The bean of the continuous backup, if one is configured. */
@Configuration(proxyBeanMethods = false)
class BackupConfiguration {

    private static final Logger log = LoggerFactory.getLogger(BackupConfiguration.class);

    /** The continuous backup, or null. {@link NodeLifecycle} stops it, before the log that it reads is closed. */
    @Bean(destroyMethod = "")
    @Nullable
    ContinuousBackup continuousBackup(
            ClusterConfig cluster,
            NodeConfig node,
            Replica<List<StatementResult>> replica,
            SqliteStateMachine stateMachine,
            DurableLog durableLog,
            HttpTransport transport) {
        BackupConfig config = cluster.backup();
        if (config == null) {
            return null;
        }
        if (config.keyFile() == null) {
            log.info(
                    "the backup has no key file and is not encrypted, so anyone who can read {} can read all"
                            + " data and the password hashes",
                    config.to());
        }
        return new ContinuousBackup(
                new BackupOptions(
                        config.place(),
                        Duration.ofSeconds(config.intervalSeconds()),
                        Duration.ofDays(config.keepDays()),
                        cluster.initialLimits()),
                place(config),
                new ContinuousBackup.Node(
                        cluster.name(),
                        node.id(),
                        replica,
                        stateMachine,
                        durableLog,
                        (peer, json, timeout) -> transport.call(peer, ContinuousBackup.REPORT_PATH, json, timeout)),
                cluster.driver().snapshots(node.index()),
                cluster.driver().restored(node.index()));
    }

    private static Place place(BackupConfig config) {
        try {
            return Places.openLate(config.place());
        } catch (IOException e) {
            throw new StartupException("invalid [backup] section: " + e.getMessage());
        }
    }
}
