package io.lightraft.node;

import static io.lightraft.node.LeasedCluster.EVERYTHING;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.SimulatedCluster.Node;
import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who holds a read lease, and what that costs writers. All times are simulated. */
@Tag("thorough")
class LeaseCostTests {

    /** A write that waits for nobody takes less. */
    private static final long USUAL_WRITE_MILLIS = 30;

    private static final long WAIT_MILLIS = 500;
    private static final int MEASURED_MILLIS = 12_000;
    private static final int BASELINE_MILLIS = 2_000;

    private final LeasedCluster cluster = new LeasedCluster(3);
    private final Node leader = cluster.node(0);
    private final Node near = cluster.node(1);
    private final Node other = cluster.node(2);

    @ParameterizedTest
    @CsvSource({"NONE, false, false", "LEADER, true, false", "ALL, true, true"})
    void theSettingChoosesWhoHoldsALease(LeaseMode mode, boolean leaderHolds, boolean followerHolds) {
        cluster.mode = mode;
        cluster.run(500);

        assertThat(cluster.holdsLease(leader)).isEqualTo(leaderHolds);
        assertThat(cluster.holdsLease(near)).isEqualTo(followerHolds);
    }

    @ParameterizedTest
    @CsvSource({"NONE, 4", "LEADER, 2", "ALL, 0"})
    void aFollowersReadTakesAsManyHopsAsTheSettingSays(LeaseMode mode, int hops) {
        cluster.mode = mode;
        cluster.run(500);

        CompletableFuture<Long> read = near.read(100);
        near.core.turn(near.clock(), false);

        assertThat(cluster.runUntil("the read is answered", read::isDone)).isEqualTo(hops);
        assertThat(near.core.reads.remoteReads()).isEqualTo(hops == 0 ? 0 : 1);
    }

    @ParameterizedTest
    @EnumSource
    void followersWithoutReadersHoldNoLeaseAndSendNoReceipts(LeaseMode mode) {
        cluster.mode = mode;
        cluster.withReaders.retainAll(List.of(leader));
        cluster.run(3_100);
        List<Frame> sent = new ArrayList<>();
        cluster.simulated.afterSend = (from, frame) -> sent.add(frame);
        other.paused = true;

        assertThat(cluster.write(leader)).isLessThan(USUAL_WRITE_MILLIS);
        assertThat(sent).noneMatch(frame -> frame instanceof Frame.Receipt || frame instanceof Frame.LeaseRequest);
    }

    @Test
    void aHolderWhoseDiskHangsDelaysNoWrite() {
        other.diskHangs = true;

        assertThat(cluster.write(leader)).isLessThan(USUAL_WRITE_MILLIS);
        assertThat(cluster.holdsLease(other)).isTrue();
    }

    @Test
    void nearFollowersKeepTheirLeasesUnderSteadyWrites() {
        cluster.simulated.maxDelayTicks = 3;

        for (int write = 0; write < 300; write++) {
            cluster.write(leader);
            assertThat(cluster.holdsLease(near) && cluster.holdsLease(other)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30, 60})
    void aFrozenHolderDelaysOneWriteByTheWaitAtMost(int sinceStampMillis) {
        cluster.run(sinceStampMillis);
        other.paused = true;

        assertThat(cluster.write(leader)).isLessThanOrEqualTo(WAIT_MILLIS + 5);
        assertThat(cluster.write(leader)).isLessThan(USUAL_WRITE_MILLIS);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30, 60})
    void aKilledLeaderDelaysWritesByTheWaitAtMost(int sinceStampMillis) {
        cluster.run(sinceStampMillis);
        leader.crash();
        cluster.run(2);

        cluster.elect(near);

        assertThat(cluster.write(near)).isLessThan(WAIT_MILLIS + USUAL_WRITE_MILLIS);
    }

    @Test
    void aPlannedHandoverDelaysNoWrite() {
        CompletableFuture<Void> handedOver = new CompletableFuture<>();

        leader.core.transfer.begin(
                near.member.raftId(), isLastObstacle -> true, handedOver, leader.core.deadline(Duration.ofSeconds(2)));

        assertThat(longestWriteUntil(handedOver, near)).isLessThan(2 * USUAL_WRITE_MILLIS);
        cluster.runUntil("all hold leases again", () -> cluster.holdsLease(leader) && cluster.holdsLease(near));
    }

    @Test
    void theLeasesRunOutWhileAHandoverWaitsForItsDrain() {
        CompletableFuture<Void> handedOver = new CompletableFuture<>();
        AtomicBoolean isDrained = new AtomicBoolean();
        leader.core.transfer.begin(
                near.member.raftId(),
                isLastObstacle -> isDrained.get(),
                handedOver,
                leader.core.deadline(Duration.ofSeconds(5)));
        cluster.run(2_000);
        assertThat(handedOver).isNotDone();
        assertThat(List.of(leader, near, other)).noneMatch(cluster::holdsLease);

        isDrained.set(true);

        assertThat(longestWriteUntil(handedOver, near)).isLessThan(2 * USUAL_WRITE_MILLIS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStopDoesNotSpendTheTimeOfItsDrainOnAnElectionThatNobodyWins(boolean drainEnds) {
        CompletableFuture<Void> handedOver = new CompletableFuture<>();
        LoopDeadline ofDrain = leader.core.deadline(Duration.ofMinutes(1));
        leader.core.transfer.begin(0, isLastObstacle -> drainEnds, handedOver, ofDrain);
        if (drainEnds) {
            cluster.runUntil(
                    "a successor campaigns",
                    () -> near.core.raft.role() == Role.CANDIDATE || other.core.raft.role() == Role.CANDIDATE);
            cluster.drop(leader, near, frame -> true);
            cluster.drop(leader, other, frame -> true);
            cluster.drop(near, other, frame -> true);
            cluster.drop(other, near, frame -> true);
        } else {
            cluster.isolate(leader);
        }

        cluster.run(4 * LeasedCluster.ELECTION_TIMEOUT_MILLIS + 100);

        assertThat(handedOver).isCompletedExceptionally();
    }

    @Test
    void aLeaderLetsAllLeasesRunOutBeforeItRemovesItself() {
        leader.changeMembers(MemberRequest.remove(leader.member.nodeId()), 2_000);

        assertThat(cluster.write(near)).isLessThan(USUAL_WRITE_MILLIS);
        cluster.runUntil("its removal is in the log", leader.core.raft::isLeaving);

        assertThat(List.of(leader, near, other)).noneMatch(cluster::holdsLease);
    }

    @Test
    void removingAHolderDelaysNoWrite() {
        CompletableFuture<Void> changed = leader.changeMembers(MemberRequest.remove(other.member.nodeId()), 2_000);

        assertThat(longestWriteUntil(changed, near)).isLessThan(2 * USUAL_WRITE_MILLIS);
    }

    @Test
    void aPlannedStopOfAHolderDelaysNoWrite() {
        long end = cluster.now() + other.core.leases.retire();
        while (cluster.now() < end) {
            assertThat(cluster.write(leader)).isLessThan(USUAL_WRITE_MILLIS);
        }

        other.crash();

        assertThat(cluster.write(leader)).isLessThan(USUAL_WRITE_MILLIS);
    }

    private long longestWriteUntil(CompletableFuture<Void> operation, Node writer) {
        long longest = 0;
        for (int afterwards = 0; afterwards < 5; afterwards += operation.isDone() ? 1 : 0) {
            assertThat(cluster.now()).as("the simulated time").isLessThan(10_000);
            CompletableFuture<String> write = cluster.startWrite(writer);
            longest = Math.max(longest, cluster.runUntil("the write is answered", write::isDone));
        }
        assertThat(operation).isCompleted();
        return longest;
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 40})
    void aDistantFollowerCostsWritersATenthAtMost(int oneWayMillis) {
        assertCostsATenthAtMost(slowed -> {
            slowed.delay(slowed.node(0), slowed.node(2), EVERYTHING, oneWayMillis);
            slowed.delay(slowed.node(2), slowed.node(0), EVERYTHING, oneWayMillis);
        });
    }

    @ParameterizedTest
    @CsvSource({"10, 20", "25, 60", "200, 400"})
    void aFollowerThatKeepsPausingCostsWritersATenthAtMost(int pauseMillis, int everyMillis) {
        assertCostsATenthAtMost(slowed -> {
            Runnable reads = slowed.simulated.afterStep;
            slowed.simulated.afterStep = () -> {
                slowed.node(2).paused = slowed.now() % everyMillis < pauseMillis;
                reads.run();
            };
        });
    }

    @Test
    void aFollowerThatIsNearAgainGetsItsLeaseBackWhileWritesGoOn() {
        LeasedCluster.Fault distance = cluster.delay(leader, other, EVERYTHING, 8);
        writesIn(cluster, 2_000);
        assertThat(cluster.holdsLease(other)).isFalse();

        cluster.repair(distance);
        writesIn(cluster, 3_000);

        assertThat(cluster.holdsLease(other)).isTrue();
    }

    private void assertCostsATenthAtMost(Consumer<LeasedCluster> fault) {
        LeasedCluster withoutHolders = new LeasedCluster(3);
        withoutHolders.mode = LeaseMode.LEADER;
        withoutHolders.run(600);
        fault.accept(withoutHolders);
        fault.accept(cluster);

        int possible = writesIn(withoutHolders, BASELINE_MILLIS) * MEASURED_MILLIS / BASELINE_MILLIS;
        assertThat(writesIn(cluster, MEASURED_MILLIS)).isGreaterThan(possible * 9 / 10);
        assertThat(cluster.holdsLease(near)).isTrue();
    }

    private static int writesIn(LeasedCluster of, int millis) {
        int writes = 0;
        for (long end = of.now() + millis; of.now() < end; writes++) {
            of.write(of.node(0));
        }
        return writes;
    }
}
