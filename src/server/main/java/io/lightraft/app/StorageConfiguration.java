package io.lightraft.app;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.DriverConfig;
import io.lightraft.app.config.FileErrors;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.common.PrivateFiles;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.health.StateRecord;
import io.lightraft.node.snapshot.SnapshotFiles;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The beans for a node's data on disk: the Raft log, the SQLite database that the log is applied to, and snapshots.
 *
 * <p>The log must be opened first, because it holds the lock that keeps a second process out. That is why the other
 * beans depend on it without using it.
 */
@Configuration(proxyBeanMethods = false)
class StorageConfiguration {

    private static final Logger log = LoggerFactory.getLogger(StorageConfiguration.class);
    private static final int CACHES_PER_HEAP = 64;

    @Bean
    DurableLog durableLog(ClusterConfig cluster, NodeConfig node, NodeOptions options) {
        makePrivate(cluster.driver(), node.index());
        LogIdentity identity = new LogIdentity(cluster.name(), node.id().toString());
        // The log's cache only duplicates what is on disk, so it can shrink to fit a small heap.
        long cacheBytes = Math.min(DurableLogOptions.DEFAULTS.cacheBytes(), options.heapBytes() / CACHES_PER_HEAP);
        return DurableLog.open(
                cluster.driver().log(node.index()), identity, DurableLogOptions.DEFAULTS.withCacheBytes(cacheBytes));
    }

    /** Earlier releases, and tools that copy files, leave them open to all users. Their directory may be shared, and stays. */
    private static void makePrivate(DriverConfig driver, int node) {
        List<String> failures = new ArrayList<>();
        try {
            for (Path file : Files.isDirectory(driver.directory()) ? driver.owned(node) : List.<Path>of()) {
                try {
                    PrivateFiles.tighten(file);
                } catch (IOException e) {
                    failures.add(FileErrors.reason(e));
                }
            }
        } catch (IOException e) {
            failures.add(FileErrors.reason(e));
        }
        if (!failures.isEmpty()) {
            log.warn(
                    "other users may be able to read this node's files, as their mode can't be changed: {}. Restrict access to {}",
                    failures.get(0),
                    driver.directory());
        }
    }

    @Bean
    SqliteStateMachine stateMachine(ClusterConfig cluster, NodeConfig node, DurableLog lockHolder) {
        SqliteStateMachine machine =
                SqliteStateMachine.open(cluster.driver().database(node.index()), cluster.initialLimits());
        machine.limitEntries(Duration.ofMillis(cluster.limits().workMs()));
        Map<String, Long> inForce = machine.limits().settingsByName();
        cluster.initialLimits().settingsByName().forEach((name, value) -> {
            if (!value.equals(inForce.get(name))) {
                log.info(
                        "{} is {} in this cluster. The value in lightraft.toml applies only to a new cluster; use"
                                + " POST /admin/settings to change it",
                        name,
                        inForce.get(name));
            }
        });
        return machine;
    }

    @Bean
    SnapshotFiles snapshotFiles(ClusterConfig cluster, NodeConfig node, DurableLog lockHolder) throws IOException {
        return SnapshotFiles.open(cluster.driver().snapshots(node.index()));
    }

    @Bean
    Quarantine quarantine(ClusterConfig cluster, NodeConfig node, SnapshotFiles files) {
        return QuarantineFile.open(cluster.driver().quarantine(node.index()), StateRecord.in(files));
    }
}
