package io.lightraft.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.node.transport.snapshot.SnapshotSender;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader's side: it sends several snapshots at once, and compacts its log meanwhile. */
class SnapshotsTests {

    private static final ConfState MEMBERS = ConfState.ofVoters(List.of(1L, 2L, 3L));

    @TempDir
    Path directory;

    private final HeldSender sender = new HeldSender();
    private SqliteStateMachine state;
    private DurableLog log;
    private SnapshotFiles files;
    private Snapshots snapshots;
    private Runnable duringCopy = () -> {};
    private LogCompaction compaction;

    /** Holds each transfer until the test releases it, and checks that the file has not changed meanwhile. */
    private static final class HeldSender implements SnapshotSender {

        private final Map<Long, CountDownLatch> held =
                new ConcurrentHashMap<>(Map.of(2L, new CountDownLatch(1), 3L, new CountDownLatch(1)));
        private final Map<Long, Path> begun = new ConcurrentHashMap<>();
        private final Map<Long, Boolean> whole = new ConcurrentHashMap<>();
        private volatile boolean unusable;

        @Override
        public void send(long to, Message.InstallSnapshot message, Path file) throws IOException {
            byte[] before = Files.readAllBytes(file);
            begun.put(to, file);
            try {
                assertThat(held.get(to).await(60, TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            if (unusable) {
                throw new UnusableException("the snapshot is damaged");
            }
            whole.put(to, Arrays.equals(before, Files.readAllBytes(file)));
        }
    }

    /** Runs {@link #duringCopy} before each copy. */
    private final class SlowState implements StateFile {

        @Override
        public StateMachine.AppliedPosition copyTo(Path target) throws IOException {
            duringCopy.run();
            return state.copyTo(target);
        }

        @Override
        public StateMachine.AppliedPosition inspect(Path copy) throws IOException {
            return state.inspect(copy);
        }

        @Override
        public StateMachine.AppliedPosition replaceWith(Path copy) throws IOException {
            return state.replaceWith(copy);
        }

        @Override
        public boolean makeDurable() {
            return state.makeDurable();
        }
    }

    @BeforeEach
    void open() throws IOException {
        state = SqliteStateMachine.open(directory.resolve("leader.sqlite"), ClusterLimits.DEFAULT);
        state.bootstrap(new StateMachine.AppliedPosition(1, 1, MEMBERS));
        log = DurableLog.open(
                directory.resolve("leader.raft"),
                new LogIdentity("test", "0"),
                DurableLogOptions.DEFAULTS.withSegmentBytes(1 << 16));
        log.installSnapshot(new SnapshotMetadata(MEMBERS, 1, 1));
        files = SnapshotFiles.open(directory.resolve("snapshots"));
        snapshots = new Snapshots(files, new SlowState(), log, sender, NodeId.of(0));
        compaction = new LogCompaction(LogRetention.ofEntries(5), state, 1, snapshots::oldestInUse, log::compactTo);
    }

    @AfterEach
    void close() {
        snapshots.close();
        log.close();
        state.close();
    }

    @Test
    void twoSnapshotsAreSentAtOnceWhileTheLogIsCompacted() throws Exception {
        write(2, 20);
        SnapshotMetadata first = snapshots.take().get(30, TimeUnit.SECONDS);
        snapshots.send(new Message.InstallSnapshot(1, 2, 1, new Snapshot(first, new byte[0])));
        await().until(() -> sender.begun.containsKey(2L));

        write(21, 60);
        compaction.compactIfDue();
        assertThat(log.firstIndex()).as("what follows the first one stays").isEqualTo(21);

        SnapshotMetadata second = snapshots.take().get(30, TimeUnit.SECONDS);
        assertThat(second.index()).isEqualTo(60);
        snapshots.send(new Message.InstallSnapshot(1, 3, 1, new Snapshot(second, new byte[0])));
        await().until(() -> sender.begun.containsKey(3L));
        assertThat(sender.begun.get(3L)).isNotEqualTo(sender.begun.get(2L));
        assertThat(state.inspect(sender.begun.get(2L)).index()).isEqualTo(20);
        assertThat(state.inspect(sender.begun.get(3L)).index()).isEqualTo(60);

        sender.held.get(2L).countDown();
        await().until(() -> snapshots.oldestInUse() == 60);
        assertThat(sender.whole).containsEntry(2L, true);
        await().until(() -> !Files.exists(sender.begun.get(2L)));
        write(61, 70);
        compaction.compactIfDue();
        assertThat(log.firstIndex()).isEqualTo(61);

        sender.held.get(3L).countDown();
        await().until(() -> snapshots.oldestInUse() == Long.MAX_VALUE);
        assertThat(sender.whole).containsEntry(3L, true);
        assertThat(sender.begun.get(3L)).as("the newest one is kept").exists();
    }

    @Test
    void theLogKeepsAllEntriesBehindASnapshotUntilItIsSent() throws Exception {
        write(2, 20);
        CountDownLatch going = new CountDownLatch(1);
        duringCopy = () -> {
            write(21, 60);
            compaction.compactIfDue();
            assertThat(log.firstIndex()).isEqualTo(2);
            going.countDown();
        };
        snapshots.wanted();
        assertThat(going.await(30, TimeUnit.SECONDS)).isTrue();
        await().until(() -> snapshots.oldestInUse() > 0);
        write(61, 200);
        compaction.compactIfDue();
        long index = log.snapshot().metadata().index();
        assertThat(log.firstIndex()).isEqualTo(index + 1);

        snapshots.send(new Message.InstallSnapshot(1, 2, 1, log.snapshot()));
        await().until(() -> sender.begun.containsKey(2L));
        assertThat(snapshots.oldestInUse()).isEqualTo(index);
    }

    // The snapshot's pages may have been corrupted on the leader's own disk.
    @Test
    void aSnapshotThatAFollowerFoundDamagedIsNotSentAgain() throws Exception {
        write(2, 20);
        SnapshotMetadata taken = snapshots.take().get(30, TimeUnit.SECONDS);
        sender.unusable = true;
        sender.held.get(2L).countDown();
        snapshots.send(new Message.InstallSnapshot(1, 2, 1, log.snapshot()));
        await().untilAsserted(() -> assertThat(files.made(taken)).doesNotExist());
        assertThatThrownBy(log::snapshot).hasMessageContaining("no snapshot");
    }

    @Test
    void aHeapThatWasTooSmallOnceIsInTheWayOfNoLaterSnapshot() throws Exception {
        write(2, 20);
        duringCopy = () -> {
            throw new OutOfMemoryError("Java heap space");
        };
        snapshots.wanted();
        snapshots.heal(1, 2, 1, 1);
        assertThat(snapshots.take()).failsWithin(30, TimeUnit.SECONDS); // runs after the two requests above
        duringCopy = () -> {};

        assertThat(snapshots.oldestInUse()).isEqualTo(Long.MAX_VALUE);
        snapshots.heal(1, 2, 1, 1);
        await().until(() -> sender.begun.containsKey(2L));
    }

    @Test
    void aStateThatCantBeReplacedForWantOfMemoryEndsTheNode() {
        CompletableFuture<Throwable> told = new CompletableFuture<>();
        snapshots.start(new Snapshots.Listener() {
            @Override
            public void replacementFailed(Throwable fault) {
                told.complete(fault);
            }
        });
        snapshots.replaceState(new SnapshotMetadata(MEMBERS, 20, 1), received -> {
            throw new OutOfMemoryError("Java heap space");
        });
        assertThat(told).succeedsWithin(30, TimeUnit.SECONDS);
    }

    @Test
    void snapshotsThatAreOlderThanTheLogAreDeleted() throws Exception {
        write(2, 20);
        SnapshotMetadata taken = snapshots.take().get(30, TimeUnit.SECONDS);
        Path unneeded = Files.createFile(files.received(20, 1));
        Path coming = Files.createFile(files.received(60, 1));
        snapshots.logCompacted(20);
        snapshots.runExclusively(() -> "done").get(30, TimeUnit.SECONDS);
        assertThat(files.made(taken)).exists();

        snapshots.logCompacted(21);
        await().untilAsserted(() -> assertThat(unneeded).doesNotExist());
        assertThat(files.made(taken)).doesNotExist();
        assertThat(coming).exists();
    }

    private void write(long from, long to) {
        log.append(
                HardState.EMPTY,
                LongStream.rangeClosed(from, to)
                        .mapToObj(index -> Entry.empty(1, index))
                        .toList());
        log.sync();
        state.apply(LongStream.rangeClosed(from, to)
                .mapToObj(index -> new CommittedEntry(index, 1, null, ByteBuffer.allocate(0), null))
                .toList());
        LongStream.rangeClosed(from, to).forEach(index -> compaction.applied(index, 10));
    }
}
