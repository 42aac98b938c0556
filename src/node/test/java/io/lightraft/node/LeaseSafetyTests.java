package io.lightraft.node;

import static io.lightraft.node.LeasedCluster.APPENDS;
import static io.lightraft.node.LeasedCluster.EVERYTHING;
import static io.lightraft.node.LeasedCluster.STAMPS;
import static io.lightraft.node.LeasedCluster.carrying;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.LeasedCluster.Fault;
import io.lightraft.node.SimulatedCluster.Node;
import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.read.LeasedReads;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.confchange.ConfChange.Change;
import io.lightraft.raft.confchange.ConfChange.Kind;
import io.lightraft.raft.confchange.ConfChange.Transition;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The worst case for each rule of read leases. Each script ends with a write, which {@link LeasedCluster} requires every
 * valid lease to show. {@link PlantedLeaseBugTests} shows that each fails without its rule.
 */
class LeaseSafetyTests {

    private final LeasedCluster cluster = new LeasedCluster(3);
    private final Node a = cluster.node(0);
    private final Node b = cluster.node(1);
    private final Node c = cluster.node(2);

    /** Stops the first leader's loop while it has a lease. Its readers go on. */
    private void replaceLeaderBy(Node successor) {
        a.paused = true;
        cluster.run(2);
        assertThat(cluster.holdsLease(a)).isTrue();
        cluster.elect(successor);
        cluster.write(successor);
    }

    /** Keeps the leader's stamps from a node until its timer has run out. */
    private Fault keepUninformed(Node node) {
        Fault fault = cluster.drop(a, node, STAMPS);
        cluster.run(600);
        return fault;
    }

    @Test
    void aNewLeaderWaitsForTheLeaseOfAPausedOne() {
        replaceLeaderBy(b);
    }

    @Test
    void theWaitCoversASlowClockAtTheHolderAndFastOnesElsewhere() {
        a.runClockAt(0.9);
        b.runClockAt(1.1);
        c.runClockAt(1.1);
        cluster.run(200);

        replaceLeaderBy(b);
    }

    @Test
    void aLeaseEndsWhileItsMachineSleeps() {
        a.asleep = true;

        replaceLeaderBy(b);
    }

    @Test
    void leasesThatWereJustTurnedOffStillCount() {
        cluster.mode = LeaseMode.NONE;
        cluster.run(10);

        replaceLeaderBy(b);
    }

    @Test
    void aLateAnswerToAStampExtendsNothing() {
        cluster.drop(a, c, STAMPS);
        cluster.delay(b, a, Frame.StampAnswer.class::isInstance, 280);
        cluster.run(100);
        cluster.drop(a, b, STAMPS);
        cluster.run(290);
        a.paused = true;

        cluster.elect(b);
        cluster.write(b);
    }

    @Test
    void aNewLeaderDoesNotReadBeforeItKnowsWhatIsCommitted() {
        for (Node follower : List.of(b, c)) {
            cluster.drop(a, follower, carrying(Message.Committed.class).or(carrying(Message.Heartbeat.class)));
        }
        cluster.write(a);

        replaceLeaderBy(b);
    }

    @Test
    void aVoteTellsACandidateOfALeaseThatItNeverHeardOf() {
        keepUninformed(c);

        replaceLeaderBy(c);
    }

    @Test
    void aCandidateCountsItsOwnTimer() {
        keepUninformed(c);

        replaceLeaderBy(b);
    }

    @Test
    void aVoterThatHasRestartedAssumesALease() {
        keepUninformed(c);
        a.paused = true;
        cluster.run(2);
        b.crash();
        b.start();

        replaceLeaderBy(c);
    }

    @Test
    void aLeaderThatVotesReportsTheLeasesThatItGranted() {
        keepUninformed(c);
        cluster.isolate(b);

        a.core.raft.transferLeadership(c.member.raftId());
        cluster.awaitLeader(c);
        cluster.write(c);
    }

    @Test
    void aLeaseThatBeginsAfterAPreVoteCounts() {
        cluster.drop(a, c, EVERYTHING);
        Fault noStamps = keepUninformed(b);
        Fault noHeartbeats = cluster.drop(a, b, EVERYTHING);
        cluster.delay(b, c, carrying(Message.RequestPreVoteResponse.class), 300);
        cluster.run(2);
        cluster.campaign(c);
        cluster.run(5);
        cluster.repair(noStamps);
        cluster.repair(noHeartbeats);
        cluster.run(280);
        a.paused = true;
        cluster.run(2);
        b.core.raft.forgetLeader();

        cluster.awaitLeader(c);
        cluster.write(c);
    }

    @Tag("thorough")
    @Test
    void theRemainingVotersKnowOfALeaseThatOnlyFormerVotersHaveConfirmed() {
        LeasedCluster five = new LeasedCluster(5);
        Node leader = five.node(0);
        five.mode = LeaseMode.LEADER;
        five.drop(leader, five.node(3), STAMPS);
        five.drop(leader, five.node(4), STAMPS);
        five.run(600);
        changeMembers(five, new Change(Kind.REMOVE, 2), new Change(Kind.REMOVE, 3));
        leader.paused = true;
        five.run(2);

        five.elect(five.node(3));
        five.write(five.node(3));
    }

    /** Changes the members without the operator's checks, which would first let leases run out. */
    private static void changeMembers(LeasedCluster of, Change... changes) {
        of.node(0).core.raft.proposeConfChange(ConfChange.of(Transition.AUTO, List.of(changes)));
        of.run(40);
    }

    @Test
    void aHolderKnowsOfAWriteBeforeItIsCommitted() {
        cluster.delay(a, c, carrying(Message.Committed.class).or(carrying(Message.Heartbeat.class)), 50);

        assertThat(cluster.write(a)).isLessThan(50);
    }

    @Test
    void aCommitWaitsForAHolderThatGetsNoAppends() {
        cluster.run(30); // until no grant is under way
        cluster.drop(a, c, APPENDS);

        assertThat(cluster.write(a))
                .as("its requests still arrive, but are refused")
                .isBetween(300L, 570L);
    }

    @Test
    void aCommitWaitsForAHolderThatWasRemoved() {
        changeMembers(cluster, new Change(Kind.REMOVE, c.member.raftId()));

        cluster.write(a);
    }

    @Test
    void aFollowersLeaseEndsWithTheLeaders() {
        cluster.drop(a, b, STAMPS);
        cluster.drop(a, c, STAMPS);
        cluster.run(300);
        cluster.isolate(c);

        cluster.write(a);
    }

    @Test
    void aLateGrantExtendsNothing() {
        cluster.delay(a, c, Frame.LeaseAnswer.class::isInstance, 280);
        cluster.run(100);
        cluster.drop(c, a, EVERYTHING);
        cluster.drop(a, c, APPENDS);

        cluster.write(a);
    }

    @Test
    void aGrantToAnEarlierRunOfTheProcessGivesNoLease() {
        c.crash();
        cluster.run(600);
        cluster.delay(a, c, Frame.LeaseAnswer.class::isInstance, 1_000);
        c.start();
        cluster.run(50);
        c.crash();
        cluster.drop(a, c, APPENDS);
        cluster.drop(c, a, EVERYTHING);
        long restart = cluster.now() + 900;
        cluster.write(a);
        cluster.runUntil("the grant is about to arrive", () -> cluster.now() == restart);

        c.start();
        cluster.run(200);

        assertThat(cluster.holdsLease(c)).isFalse();
    }

    @Test
    void aHolderThatRestartsLearnsOfTheEntriesThatItSentReceiptsFor() {
        List.of(a, b, c).forEach(node -> node.diskHangs = true);
        CompletableFuture<String> write = cluster.startWrite(a);
        cluster.run(10);
        cluster.drop(a, c, APPENDS);
        c.crash();
        c.start();
        cluster.runUntil("it has a lease again", () -> cluster.holdsLease(c));

        List.of(a, b, c).forEach(node -> node.diskHangs = false);

        assertThat(cluster.runUntil("the write is answered", write::isDone)).isLessThan(50);
    }

    @Test
    void aHolderThatIsPausedRightAfterItsReceiptShowsTheEntry() {
        cluster.simulated.afterSend = (from, frame) -> {
            if (from == c.member.raftId() && frame instanceof Frame.Receipt) {
                c.paused = true;
                cluster.run(50);
                c.paused = false;
            }
        };

        assertThat(cluster.write(a)).isLessThan(100);
    }

    @Test
    void aReaderThatIsPausedDoesNotUseANewLeaseWithAnOldReadPoint() {
        c.diskHangs = true;
        Fault noRequests = cluster.drop(c, a, Frame.LeaseRequest.class::isInstance);
        cluster.run(600);
        cluster.write(a);
        LeasedReads paused = new LeasedReads(c.core.leases, c::readClocks, () -> {
            cluster.repair(noRequests);
            cluster.runUntil("it has a lease again", () -> cluster.holdsLease(c));
            return c.appliedIndex();
        });

        OptionalLong index = paused.readIndex();

        assertThat(index).as(StaleReadChecker.STALE).isEmpty();
    }

    @Test
    void aHolderExaminesAnEntryThatReplacesAnUncommittedOne() {
        LeasedCluster five = new LeasedCluster(5);
        Node leader = five.node(0);
        Node successor = five.node(1);
        Node holder = five.node(2);
        for (Node other : List.of(successor, five.node(3), five.node(4))) {
            five.drop(leader, other, APPENDS);
        }
        List<CompletableFuture<String>> lost = List.of(five.startWrite(leader), five.startWrite(leader));
        five.run(10);
        assertThat(lost).noneMatch(CompletableFuture::isDone);
        leader.crash();
        five.run(2);
        five.elect(successor);
        five.run(1_000);
        assertThat(five.holdsLease(holder)).isTrue();
        five.delay(successor, holder, carrying(Message.Committed.class).or(carrying(Message.Heartbeat.class)), 50);

        five.write(successor);
    }

    @Test
    void aLeaderThatIsPausedInATurnAnswersNoLaterReadFromItsLease() {
        CompletableFuture<Long> read = new CompletableFuture<>();
        Queue<Runnable> afterReadingClock = new ArrayDeque<>();
        LongSupplier clock = () -> {
            long reading = a.clock();
            Optional.ofNullable(afterReadingClock.poll()).ifPresent(Runnable::run);
            return reading;
        };
        EventLoop loop = new EventLoop(Integer.MAX_VALUE, clock, () -> "stopped");
        loop.drive(a.core);
        afterReadingClock.add(() -> {
            long pausedAt = cluster.now();
            replaceLeaderBy(b);
            a.wallClockAheadMillis = pausedAt - cluster.now(); // set back, so that it can't end the lease
            loop.post("read", () -> {
                a.core.readIndex(read, LoopDeadline.NEVER);
                loop.post("end", loop::end);
            });
        });

        loop.run();

        assertThat(read).as(StaleReadChecker.STALE).isNotDone();
    }
}
