package io.lightraft.cli.backup;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.DriverConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.CopyLink;
import io.lightraft.backup.restore.RestoredState;
import io.lightraft.common.NodeId;
import io.lightraft.common.PrivateFiles;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.node.snapshot.QuorumRecovery;
import io.lightraft.node.snapshot.SnapshotFiles;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.apply.DetachedState;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Creates the data files of an empty node from a restored database. */
record NodeData(String cluster, DriverConfig driver, Member member, ClusterLimits limits) {

    static NodeData of(ClusterConfig cluster, NodeConfig node) {
        return new NodeData(cluster.name(), cluster.driver(), node.member(), cluster.initialLimits());
    }

    /** Like an application that began alone, it has no address on record; {@code lightraft.nodes} supplies it later. */
    static NodeData embedded(Path directory, int index) {
        return new NodeData(
                ClusterConfig.EMBEDDED_NAME,
                DriverConfig.embeddedIn(directory),
                new Member(NodeId.of(index), "", "", ""),
                ClusterLimits.DEFAULT);
    }

    int index() {
        return member.nodeId().index();
    }

    interface Restorer {
        RestoredState to(Path file) throws IOException;
    }

    void requireNone() throws IOException {
        if (!driver.existing(index()).isEmpty()) {
            throw new StartupException("node " + index() + " already has data at " + driver.database(index())
                    + "; move all of " + driver.pathPrefix() + "-" + index() + ".* away first");
        }
    }

    /** Creates the node's files. None of them appears before the restore is complete. */
    RestoredState make(Restorer restoring) throws IOException {
        PrivateFiles.createDirectories(driver.directory());
        Path file = Path.of(driver.pathPrefix() + "-" + index() + ".restoring");
        DatabaseCopies.delete(file);
        try {
            RestoredState restored = restoring.to(file);
            AppliedPosition first = QuorumRecovery.alone(restored.index(), restored.term(), member);
            UUID lineage = UUID.randomUUID();
            try (DetachedState state = DetachedState.open(file)) {
                state.begin(first, lineage);
            }
            CopyLink link = new CopyLink(
                    BackupOrigin.here(cluster, lineage.toString()),
                    restored.branch().folder().toString(),
                    first.index(),
                    first.term(),
                    System.currentTimeMillis(),
                    DetachedState.contentHash(file));
            try (OutputStream out = Files.newOutputStream(PrivateFiles.ensure(driver.restored(index())))) {
                link.writeTo(out);
            }
            install(file, first);
            return restored;
        } finally {
            DatabaseCopies.delete(file);
            driver.giveToOwnerOf(driver.directory(), index());
        }
    }

    private void install(Path file, AppliedPosition first) throws IOException {
        LogIdentity identity = new LogIdentity(cluster, member.nodeId().toString());
        try (DurableLog log = DurableLog.openOffline(driver.log(index()), identity);
                SqliteStateMachine state = SqliteStateMachine.open(driver.database(index()), limits)) {
            QuorumRecovery.install(SnapshotFiles.open(driver.snapshots(index())), log, state, file, first);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
