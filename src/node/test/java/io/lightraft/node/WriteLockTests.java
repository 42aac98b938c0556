package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.WriteLock;
import io.lightraft.node.storage.DurableLogOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a transaction uses the leader's write lock, with whole replicas. */
@Tag("thorough")
class WriteLockTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @TempDir
    Path directory;

    private ThreadedCluster cluster;

    @BeforeEach
    void start() {
        cluster = new ThreadedCluster(3, directory, DurableLogOptions.DEFAULTS);
    }

    @AfterEach
    void stop() {
        cluster.close();
        assertThat(cluster.failures).isEmpty();
    }

    @Test
    void nothingComesBetweenWhatATransactionReadsAndWhatItAppends() throws Exception {
        ThreadedCluster.Node leader = cluster.leader();
        ThreadedCluster.Node follower = cluster.follower();
        List<CompletableFuture<Long>> writes = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            writes.add(follower.replica.propose(bytes("plain"), TIMEOUT));
            WriteLock<Long> lock = lock(leader);
            int behind = leader.state.size();
            writes.add(leader.replica.propose(bytes("plain"), TIMEOUT));
            writes.add(lock.append(bytes("behind " + behind), false));
            writes.add(lock.append(bytes("behind " + (behind + 1)), true));
        }
        for (CompletableFuture<Long> write : writes) {
            write.get(10, TimeUnit.SECONDS);
        }
        cluster.awaitEqualStates();
        List<String> state = List.copyOf(follower.state);
        assertThat(state).hasSize(400);
        for (int i = 0; i < state.size(); i++) {
            assertThat(state.get(i)).isIn("plain", "behind " + i);
        }
    }

    @Test
    void aLockIsPassedOnOnlyIfNothingComesBetweenTheEntriesOfBoth() throws Exception {
        ThreadedCluster.Node leader = cluster.leader();
        ThreadedCluster.Node follower = cluster.follower();
        List<CompletableFuture<Long>> writes = new ArrayList<>();
        int passedOn = 0;
        for (int i = 0; i < 100; i++) {
            WriteLock<Long> lock = lock(leader);
            writes.addAll(lock.appendAll(List.of(previous -> bytes("first"))));
            if (i % 2 == 0) {
                writes.add(follower.replica.propose(bytes("plain"), TIMEOUT));
            }
            Optional<WriteLock<Long>> next = lock.lockNext().get(10, TimeUnit.SECONDS);
            if (next.isPresent()) {
                writes.addAll(next.get().appendAll(List.of(previous -> bytes("second"))));
                passedOn++;
            }
        }
        for (CompletableFuture<Long> write : writes) {
            write.get(10, TimeUnit.SECONDS);
        }
        cluster.awaitEqualStates();

        assertThat(passedOn).isPositive();
        assertThat(String.join(" ", follower.state)).doesNotContain("plain second");
    }

    @Test
    void onlyTheLeaderGivesTheLock() {
        assertThatThrownBy(() -> lock(cluster.follower())).hasCauseInstanceOf(ReplicaException.NoLeader.class);
    }

    @Test
    void aReleasedLockAppendsNothingMore() throws Exception {
        ThreadedCluster.Node leader = cluster.leader();
        WriteLock<Long> lock = lock(leader);
        lock.release();
        assertThatThrownBy(() -> lock.append(bytes("late"), true).get(10, TimeUnit.SECONDS))
                .hasCauseInstanceOf(ReplicaException.NoLeader.class)
                .hasMessageContaining("rolled back");
        lock(leader).append(bytes("next"), true).get(10, TimeUnit.SECONDS);
        assertThat(leader.state).containsExactly("next");
    }

    @Test
    void whatIsTooLongIsRefusedAndTheLockGoesOn() throws Exception {
        WriteLock<Long> lock = lock(cluster.leader());
        assertThatThrownBy(() -> lock.append(new byte[40 << 20], true).get(10, TimeUnit.SECONDS))
                .hasCauseInstanceOf(ReplicaException.Rejected.class);
        assertThat(lock.isOver()).isFalse();
        lock.append(bytes("shorter"), true).get(10, TimeUnit.SECONDS);
        assertThat(lock.isOver()).isTrue();
    }

    @Test
    void aLeaderThatIsAloneCommitsNothingAndTheTransactionIsCertainlyNotDone() throws Exception {
        ThreadedCluster.Node old = cluster.leader();
        WriteLock<Long> lock = lock(old);
        cluster.cutOff(old);
        CompletableFuture<Long> commit = lock.append(bytes("lost"), true);
        await().atMost(ThreadedCluster.TIMEOUT).until(() -> old.replica.status().role() != NodeRole.LEADER);
        assertThat(commit).isNotDone();
        // Until the others have a newer entry, the old leader has the longest log and can win the next election.
        cluster.leader().replica.propose(bytes("newer"), TIMEOUT).get(10, TimeUnit.SECONDS);
        cluster.join(old);
        assertThatThrownBy(() -> commit.get(20, TimeUnit.SECONDS)).hasCauseInstanceOf(ReplicaException.NoLeader.class);
        cluster.awaitEqualStates();
        assertThat(old.state).containsExactly("newer");
    }

    @Test
    void aLeaderThatIsElectedAgainCommitsWhatItAppendedAlone() throws Exception {
        ThreadedCluster.Node old = cluster.leader();
        ThreadedCluster.Node follower = cluster.follower();
        WriteLock<Long> lock = lock(old);
        cluster.nodes().forEach(cluster::cutOff);
        CompletableFuture<Long> commit = lock.append(bytes("kept"), true);
        await().atMost(ThreadedCluster.TIMEOUT).until(() -> old.replica.status().role() != NodeRole.LEADER);
        assertThat(commit).isNotDone();
        cluster.join(old);
        cluster.join(follower);
        commit.get(20, TimeUnit.SECONDS);
        cluster.awaitEqualStates();
        assertThat(follower.state).containsExactly("kept");
    }

    @Test
    void aNodeThatStopsLeavesTheOutcomeUnknown() throws Exception {
        ThreadedCluster.Node leader = cluster.leader();
        WriteLock<Long> lock = lock(leader);
        cluster.cutOff(leader);
        CompletableFuture<Long> commit = lock.append(bytes("perhaps"), true);
        cluster.stop(leader);
        assertThatThrownBy(() -> commit.get(10, TimeUnit.SECONDS))
                .hasCauseInstanceOf(ReplicaException.OutcomeUnknown.class);
    }

    private static WriteLock<Long> lock(ThreadedCluster.Node node) throws Exception {
        return node.replica.lockWrites(TIMEOUT).get(10, TimeUnit.SECONDS);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
