package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.snapshot.SnapshotFiles;
import io.lightraft.node.snapshot.Snapshots;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.node.transport.Transport;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.raft.confchange.ConfChange;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a whole replica as a follower. The test plays its leader. */
class FollowerReplicaTests {

    private static final ConfState THREE = ConfState.ofVoters(List.of(1L, 2L, 3L));
    private static final SnapshotMetadata SNAPSHOT = new SnapshotMetadata(THREE, 300, 2);

    @TempDir
    Path directory;

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final CountDownLatch applying = new CountDownLatch(1);
    private final CountDownLatch mayApply = new CountDownLatch(1);

    private final class State implements StateMachine<Long>, StateFile {
        private volatile AppliedPosition applied = Begun.voters(3);

        @Override
        public AppliedPosition applied() {
            return applied;
        }

        @Override
        public void bootstrap(AppliedPosition beginning) {}

        @Override
        public List<Long> apply(List<CommittedEntry> batch) {
            applying.countDown();
            try {
                mayApply.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return batch.stream().map(CommittedEntry::index).toList();
        }

        @Override
        public AppliedPosition copyTo(Path target) {
            throw new UnsupportedOperationException();
        }

        @Override
        public AppliedPosition inspect(Path copy) {
            throw new UnsupportedOperationException();
        }

        @Override
        public AppliedPosition replaceWith(Path copy) {
            applied = new AppliedPosition(SNAPSHOT.index(), SNAPSHOT.term(), THREE);
            return applied;
        }

        @Override
        public boolean makeDurable() {
            return true;
        }
    }

    private static final class Nowhere implements Transport {

        @Override
        public void send(long to, Frame frame) {}

        @Override
        public void close() {}
    }

    private Replica<Long> start() throws IOException {
        DurableLog log = Begun.log(
                DurableLog.open(directory.resolve("log"), new LogIdentity("t", "0"), DurableLogOptions.DEFAULTS));
        State state = new State();
        List<Member> members = IntStream.range(0, 3)
                .mapToObj(node -> new Member(NodeId.of(node), "", "", ""))
                .toList();
        SnapshotFiles files = SnapshotFiles.open(directory.resolve("snapshots"));
        Replica<Long> replica = new Replica<>(
                ReplicaConfig.of(NodeId.of(0), members, 50, 60_000, 20_000),
                UUID.randomUUID(),
                new ReplicaParts<>(
                        state,
                        new Quarantine(null, reason -> {}),
                        log,
                        new Nowhere(),
                        new Snapshots(files, state, log, (to, message, file) -> {}, NodeId.of(0))),
                failures::add);
        replica.start();
        replica.frames().connected(2);
        return replica;
    }

    // The code that asks a node for a backup copy waits for the node's applied index.
    @Test
    void anInstalledSnapshotIsHowFarItHasApplied() throws Exception {
        try (Replica<Long> replica = start()) {
            receive(replica, new Message.InstallSnapshot(2, 1, 2, new Snapshot(SNAPSHOT, new byte[0])));
            await().until(() -> replica.status().lastApplied() == SNAPSHOT.index());
            assertThat(replica.appliedIndex()).isEqualTo(SNAPSHOT.index());
        }
    }

    /** A node stops in two phases, and the backup may take a long time between them. */
    @Test
    void aChangeOfTheMembersThatIsReachedWhileItStopsIsNoFailure() throws Exception {
        try (Replica<Long> replica = start()) {
            ConfChange change = ConfChange.of(ConfChange.Kind.ADD_LEARNER, 4);
            Entry write = Entry.normal(2, 2, new byte[0]);
            Entry added = new Entry(2, 3, change.entryType(), change.encode());
            receive(replica, new Message.AppendEntries(2, 1, 2, 1, 1, List.of(write, added), 3));
            applying.await();

            replica.drain(Duration.ofSeconds(20));
            mayApply.countDown();

            await().during(Duration.ofMillis(500)).until(failures::isEmpty);
        }
    }

    private static void receive(Replica<?> replica, Message message) {
        replica.frames().received(2, new Frame.Raft(message));
    }
}
