package io.lightraft.cli.backup;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.DriverConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.CopyLink;
import io.lightraft.backup.restore.RestoredState;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.node.snapshot.QuorumRecovery;
import io.lightraft.node.snapshot.SnapshotFiles;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.apply.DetachedState;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Creates the data files of an empty node from a restored database. */
record NodeData(ClusterConfig cluster, NodeConfig node) {

    interface Restorer {
        RestoredState to(Path file) throws IOException;
    }

    void requireNone() throws IOException {
        DriverConfig driver = cluster.driver();
        if (!driver.existing(node.index()).isEmpty()) {
            throw new StartupException("node " + node.index() + " already has data at " + driver.database(node.index())
                    + "; move all of " + driver.pathPrefix() + "-" + node.index() + ".* away first");
        }
    }

    /** Creates the node's files. None of them appears before the restore is complete. */
    RestoredState make(Restorer restoring) throws IOException {
        DriverConfig driver = cluster.driver();
        Files.createDirectories(driver.directory());
        Path file = Path.of(driver.pathPrefix() + "-" + node.index() + ".restoring");
        DatabaseCopies.delete(file);
        try {
            RestoredState restored = restoring.to(file);
            AppliedPosition first = QuorumRecovery.alone(restored.index(), restored.term(), node.member());
            UUID lineage = UUID.randomUUID();
            try (DetachedState state = DetachedState.open(file)) {
                state.begin(first, lineage);
            }
            CopyLink link = new CopyLink(
                    BackupOrigin.here(cluster.name(), lineage.toString()),
                    restored.branch().folder().toString(),
                    first.index(),
                    first.term(),
                    System.currentTimeMillis(),
                    DetachedState.contentHash(file));
            try (OutputStream out = Files.newOutputStream(driver.restored(node.index()))) {
                link.writeTo(out);
            }
            install(file, first);
            return restored;
        } finally {
            DatabaseCopies.delete(file);
            driver.giveToOwnerOf(driver.directory(), node.index());
        }
    }

    private void install(Path file, AppliedPosition first) throws IOException {
        DriverConfig driver = cluster.driver();
        LogIdentity identity = new LogIdentity(cluster.name(), node.id().toString());
        try (DurableLog log = DurableLog.openOffline(driver.log(node.index()), identity);
                SqliteStateMachine state =
                        SqliteStateMachine.open(driver.database(node.index()), cluster.initialLimits())) {
            QuorumRecovery.install(SnapshotFiles.open(driver.snapshots(node.index())), log, state, file, first);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
