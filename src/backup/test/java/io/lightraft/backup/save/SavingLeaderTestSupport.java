package io.lightraft.backup.save;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.Proof;
import io.lightraft.backup.restore.Restore;
import io.lightraft.backup.restore.RestoreProgress;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A leader whose work for the backup is run second by second. Copies are made instantly here. */
abstract class SavingLeaderTestSupport {

    static final Duration INTERVAL = Duration.ofSeconds(10);

    static final ReplicaStatus ALONE = leading(List.of());

    static ReplicaStatus leading(List<MemberStatus> members) {
        return new ReplicaStatus(
                NodeId.of(0),
                NodeRole.LEADER,
                1,
                NodeId.of(0),
                1,
                1,
                1,
                1,
                1,
                true,
                null,
                null,
                null,
                ReplicaStatus.Counts.NONE,
                members);
    }

    @TempDir
    Path directory;

    SavedCluster cluster;
    CopyDispatcher copies;
    SavingLeader leader;

    @Nullable
    CopyReport report;

    @BeforeEach
    void begin() throws IOException {
        cluster = new SavedCluster(directory);
        cluster.write("CREATE TABLE t(a)");
        leader = leader(cluster, Duration.ofDays(30));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    SavingLeader leader(SavedCluster of, Duration kept) {
        copies = new CopyDispatcher(NodeId.of(0));
        SavingLeader.Work work = new SavingLeader.Work() {
            @Override
            public long appliedBytes() {
                return 0;
            }

            @Override
            public Duration perEntry() {
                return Duration.ofMillis(1);
            }
        };
        BackupOptions options =
                new BackupOptions(new PlaceSettings("", null, null, null), INTERVAL, kept, ClusterLimits.DEFAULT);
        return new SavingLeader(of.place, options, of::origin, work, of.saver(), copies);
    }

    /** Advances the clock, runs the leader's once-a-second work, and makes the copy that it orders. */
    void pass(Duration time) throws IOException {
        cluster.now = cluster.now.plus(time);
        leader.saveAndCopy(cluster.now, cluster.appliedIndex(), ALONE, report);
        CopyOrder order = copies.orderFor(NodeId.of(0));
        if (order != null && (report == null || report.order() != order.number())) {
            CopyName copy = cluster.copy(order.folder());
            Proof proof = new Proof(copy.folder(), copy.index(), cluster.now.toEpochMilli());
            cluster.place.write(proof.path(), out -> out.write(1));
            report = CopyReport.begun(order)
                    .stored(copy.index(), copy.clockMillis())
                    .proven(cluster.now.toEpochMilli())
                    .ended();
            leader.saveAndCopy(cluster.now, cluster.appliedIndex(), ALONE, report);
        }
    }

    Branch branch(String id) throws IOException {
        return Archive.read(cluster.place).branches().stream()
                .filter(branch -> branch.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    String saving() {
        return leader.state().progress().branch().id();
    }

    /** Restores to a target, and returns the index reached. */
    long restored(Target target) throws IOException {
        Path file = directory.resolve("restored");
        DatabaseCopies.delete(file);
        return new Restore(cluster.place, BackupOrigin.here("", ""), RestoreProgress.NONE)
                .run(null, target, file)
                .index();
    }
}
