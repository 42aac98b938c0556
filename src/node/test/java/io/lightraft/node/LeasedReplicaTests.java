package io.lightraft.node;

import static io.lightraft.node.ThreadedCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.ThreadedCluster.Node;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Read leases on replicas with their real threads and clocks. */
class LeasedReplicaTests {

    private ThreadedCluster cluster;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new ThreadedCluster(3, directory, DurableLogOptions.DEFAULTS, ThreadedCluster.WITH_LEASES);
    }

    @AfterEach
    void stop() {
        cluster.close();
        assertThat(cluster.failures).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHolderAnswersOnTheCallersThreadWhileItsLoopIsBusy(boolean leads) {
        Replica<Long> replica = (leads ? cluster.leader() : cluster.follower()).replica;

        // On a busy machine the lease may run out before the read.
        await().atMost(TIMEOUT).until(() -> {
            awaitLease(replica);
            CountDownLatch release = new CountDownLatch(1);
            try {
                blockLoop(replica, release);
                return replica.readIndex(TIMEOUT).isDone()
                        && replica.readPoint(TIMEOUT).isDone()
                        && replica.leaderContactAge() != null
                        && replica.isReadyLeader() == replica.leadership().isLeader();
            } finally {
                release.countDown();
            }
        });
    }

    /** Has the loop run a callback that waits. */
    private static void blockLoop(Replica<Long> replica, CountDownLatch release) {
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        replica.awaitApplied(Long.MAX_VALUE, Duration.ofMillis(50)).whenComplete((index, timedOut) -> {
            blocked.complete(null);
            try {
                release.await(1, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        assertThat(blocked).succeedsWithin(TIMEOUT);
    }

    @Test
    void aNodeThatIsCutOffStopsAnsweringReads() {
        Node leader = cluster.leader();
        awaitLease(leader.replica);

        cluster.cutOff(leader);
        await().atMost(TIMEOUT).until(() -> !leader.replica.readLease().held());

        assertThat(leader.replica.readIndex(Duration.ofMillis(100)))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(ReplicaException.NoLeader.class);
        cluster.join(leader);
    }

    @Test
    void aStoppedNodeDoesNotUseItsLease() {
        Node leader = cluster.leader();
        awaitLease(leader.replica);

        cluster.stop(leader);

        assertThat(leader.replica.readIndex(TIMEOUT)).isCompletedExceptionally();
    }

    /** Votes leave on the storage worker's thread, which the simulations replace. */
    @Test
    void aVoteReportsTheLeaseOfTheLeaderThatDied() {
        List<Long> waits = new CopyOnWriteArrayList<>();
        cluster.onSend = frame -> {
            if (frame instanceof Frame.Raft raft && raft.message() instanceof Message.RequestVoteResponse) {
                waits.add(raft.waitMillis());
            }
        };

        // On a busy machine the lease may run out before the election.
        await().atMost(TIMEOUT).until(() -> {
            Node leader = cluster.leader();
            awaitLease(leader.replica);
            waits.clear();
            cluster.stop(leader);
            cluster.leader();
            boolean isReported = waits.stream().anyMatch(millis -> millis > 0);
            cluster.start(leader.index, ThreadedCluster.WITH_LEASES);
            return isReported;
        });
    }

    private static void awaitLease(Replica<Long> replica) {
        await().atMost(TIMEOUT).until(() -> {
            replica.readIndex(TIMEOUT).join();
            return replica.readLease().held();
        });
    }
}
