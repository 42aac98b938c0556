package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.NodeId;
import io.lightraft.node.SimulatedCluster.Node;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.snapshot.NoSnapshots;
import io.lightraft.node.snapshot.Snapshots;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.storage.SimulatedFiles;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.node.transport.Transport;
import io.lightraft.node.transport.frame.Frame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node with a full disk refuses writes that it could not store, and recovers by itself once there is space. */
class DiskFullTests {

    private static final int TIMEOUT_TICKS = 3 * SimulatedCluster.ELECTION_TIMEOUT_TICKS;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private Snapshots snapshots;

    @Test
    void aFullLeaderHandsOverAndTheWritesGoOnWithoutAnError() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        Node full = cluster.leader();
        Node follower = cluster.follower();
        full.core.health.shortage("disk full: 3 MiB are free", false);
        List<CompletableFuture<String>> writes = new ArrayList<>();
        for (int i = 0; i < TIMEOUT_TICKS; i++) {
            writes.add(follower.propose("w" + i, 1000));
            cluster.run(1);
        }
        cluster.run(TIMEOUT_TICKS);
        assertThat(writes).allSatisfy(write -> assertThat(write).isCompleted());
        assertThat(cluster.leader()).isNotSameAs(full);
        assertThat(full.state).hasSize(TIMEOUT_TICKS);
        assertThat(full.status().impediment()).isEqualTo("disk full: 3 MiB are free");
    }

    @Test
    void whenAllAreFullTheLeaderStaysAndSaysWhichDiskIsFull() {
        SimulatedCluster cluster = new SimulatedCluster(3, 2);
        Node leader = cluster.leader();
        Node follower = cluster.follower();
        CompletableFuture<String> before = leader.propose("before", 1000);
        cluster.run(TIMEOUT_TICKS);
        assertThat(before).isCompleted();
        cluster.nodes.values().forEach(node -> node.core.health.shortage("full", false));
        cluster.run(TIMEOUT_TICKS);
        for (int round = 0; round < 10; round++) {
            CompletableFuture<String> write = follower.propose("refused", 1000);
            CompletableFuture<Long> read = follower.read(1000);
            cluster.run(TIMEOUT_TICKS);
            assertThatThrownBy(write::join)
                    .hasCauseInstanceOf(ReplicaException.Busy.class)
                    .hasMessageContaining("disk full on node " + leader.member.nodeId() + ", the leader");
            assertThat(read).isCompleted();
        }
        assertThat(cluster.leader()).isSameAs(leader);

        cluster.nodes.values().forEach(node -> node.core.health.shortage(null, false));
        CompletableFuture<String> after = follower.propose("after", 1000);
        cluster.run(TIMEOUT_TICKS);
        assertThat(after).isCompleted();
        cluster.nodes.values().forEach(node -> assertThat(node.state).containsExactly("before", "after"));
    }

    @Test
    void whenAllAreAlmostFullADeletionPassesAmongRefusedWrites() {
        SimulatedCluster cluster = new SimulatedCluster(3, 2);
        cluster.leader();
        Node follower = cluster.follower();
        cluster.nodes.values().forEach(node -> node.core.health.shortage("full", false));
        cluster.run(TIMEOUT_TICKS);

        for (int i = 0; i < 200; i++) {
            follower.propose(i == 150 ? "delete" : "insert", 1000);
        }
        cluster.run(TIMEOUT_TICKS);

        cluster.nodes.values().forEach(node -> assertThat(node.state).containsExactly("delete"));
    }

    @Test
    void aNodeThatStandsStillUntilThereIsRoomIsNotReady() {
        SimulatedCluster cluster = new SimulatedCluster(3, 4);
        cluster.leader();
        Node follower = cluster.follower();
        cluster.run(TIMEOUT_TICKS);
        assertThat(follower.status().ready()).isTrue();
        follower.core.health.shortage("no room", true);
        assertThat(follower.status().ready()).isFalse();
        follower.core.health.shortage(null, false);
        assertThat(follower.status().ready()).isTrue();
    }

    @Test
    void aWriteWaitsWhereNobodyWouldSeeWhatBecomesOfIt() {
        SimulatedCluster cluster = new SimulatedCluster(3, 5);
        Node leader = cluster.leader();
        Node follower = cluster.follower();
        cluster.run(TIMEOUT_TICKS);
        follower.core.health.shortage("no room to apply entries", true);
        CompletableFuture<String> tooEarly = follower.propose("too early", TIMEOUT_TICKS / 2);
        CompletableFuture<String> patient = follower.propose("patient", 1000);
        cluster.run(TIMEOUT_TICKS);
        assertThatThrownBy(tooEarly::join)
                .hasCauseInstanceOf(ReplicaException.NoLeader.class)
                .hasMessageContaining("no room to apply entries. Nothing was done");

        follower.core.health.shortage(null, false);
        cluster.run(TIMEOUT_TICKS);
        assertThat(patient).isCompleted();
        assertThat(leader.state).containsExactly("patient");
    }

    @Test
    void whoWaitsAtANodeThatStandsStillHearsOfItLongBeforeTheDeadline() {
        SimulatedCluster cluster = new SimulatedCluster(3, 6);
        cluster.leader();
        Node follower = cluster.follower();
        cluster.run(TIMEOUT_TICKS);
        follower.core.health.shortage("no room to apply entries", true);
        CompletableFuture<String> first = follower.propose("first", 30_000);
        cluster.run(3_100);
        assertThatThrownBy(first::join)
                .hasCauseInstanceOf(ReplicaException.NoLeader.class)
                .hasMessageContaining("no room to apply entries. Nothing was done");
        CompletableFuture<String> later = follower.propose("later", 30_000);
        cluster.run(5);
        assertThat(later).isCompletedExceptionally();

        follower.core.health.shortage(null, false);
        CompletableFuture<String> after = follower.propose("after", 1000);
        cluster.run(TIMEOUT_TICKS);
        assertThat(after).isCompleted();
        assertThat(follower.state).containsExactly("after");
    }

    @Test
    void aFullNodeStillVotesAndLeadsWhenItHasTo() {
        SimulatedCluster cluster = new SimulatedCluster(3, 3);
        Node leader = cluster.leader();
        cluster.nodes.values().forEach(node -> node.core.health.shortage("full", false));
        leader.crash();
        assertThat(cluster.leader()).isNotSameAs(leader);
    }

    @Test
    void aLogWithoutRoomForItsNextSegmentWaitsAndGoesOnByItself() throws Exception {
        SimulatedFiles files = new SimulatedFiles();
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        List<CompletableFuture<Long>> writes = new ArrayList<>();
        try (Replica<Long> replica = start(files, failures)) {
            replica.propose(new byte[10], TIMEOUT).get(10, TimeUnit.SECONDS);
            files.setFreeBytes(0);
            await().atMost(TIMEOUT).pollDelay(Duration.ZERO).until(() -> {
                writes.add(replica.propose(new byte[10_000], TIMEOUT));
                return replica.status().impediment() != null;
            });
            assertThat(replica.status().impediment()).contains("disk full", "next log segment in sim/");
            assertThat(writes).as("what found no room").anyMatch(write -> !write.isDone());
            files.heal();
            await().atMost(TIMEOUT).until(() -> replica.status().impediment() == null);
            assertThat(replica.propose(new byte[10], TIMEOUT).get(10, TimeUnit.SECONDS))
                    .isPositive();
        }
        long acknowledged = writes.stream()
                .filter(write -> write.isDone() && !write.isCompletedExceptionally())
                .count();
        assertThat(acknowledged).isPositive();
        assertThat(failures).isEmpty();
    }

    @Tag("timing")
    @Test
    void aNodeThatWaitsForRoomStopsWhenItIsTold() throws Exception {
        SimulatedFiles files = new SimulatedFiles();
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        Replica<Long> replica = start(files, failures);
        replica.propose(new byte[10], TIMEOUT).get(10, TimeUnit.SECONDS);
        files.setFreeBytes(0);
        await().atMost(TIMEOUT).pollDelay(Duration.ZERO).until(() -> {
            replica.propose(new byte[10_000], TIMEOUT);
            return replica.status().impediment() != null;
        });
        long begun = System.nanoTime();
        replica.close();
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(2));
        assertThat(failures).isEmpty();
    }

    @Test
    void aVacuumThatFillsTheDiskLeavesNothingThere() {
        try (Replica<Long> replica = start(new SimulatedFiles(), new ArrayList<>())) {
            assertThat(replica.maintenance().rewriteFile(TIMEOUT))
                    .failsWithin(TIMEOUT)
                    .withThrowableThat()
                    .withMessageContaining("the disk is full");
        }
        assertThat(snapshots.files().directory()).isDirectoryNotContaining("glob:**rewritten*");
    }

    private Replica<Long> start(SimulatedFiles files, List<Throwable> failures) {
        DurableLogOptions options = DurableLogOptions.DEFAULTS.withSegmentBytes(1 << 16);
        DurableLog log = DurableLog.open(files, new LogIdentity("full", "0"), options, Runnable::run);
        Begun.log(log);
        snapshots = NoSnapshots.with(log, 0);
        ReplicaConfig config =
                ReplicaConfig.of(NodeId.of(0), List.of(new Member(NodeId.of(0), "", "", "")), 20, 100, 20_000);
        Replica<Long> replica = new Replica<>(
                config,
                UUID.randomUUID(),
                new ReplicaParts<>(new Indexes(), new Quarantine(null, reason -> {}), log, new NoNetwork(), snapshots),
                failures::add);
        replica.start();
        return replica;
    }

    private static final class Indexes implements StateMachine<Long> {
        @Override
        public AppliedPosition applied() {
            return Begun.voters(1);
        }

        @Override
        public void bootstrap(AppliedPosition beginning) {}

        @Override
        public List<Long> apply(List<CommittedEntry> batch) {
            return batch.stream().map(CommittedEntry::index).toList();
        }
    }

    private static final class NoNetwork implements Transport {
        @Override
        public void send(long to, Frame frame) {}

        @Override
        public void close() {}
    }
}
