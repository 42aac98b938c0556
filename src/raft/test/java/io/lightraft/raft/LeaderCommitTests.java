package io.lightraft.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.ProposeResult;
import io.lightraft.raft.api.ProposeResult.Outcome;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.api.RaftConfig.Limits;
import io.lightraft.raft.api.Role;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Raft §5.3 and §5.4.2: when an entry counts as committed. */
class LeaderCommitTests {

    @Test
    void anEntryIsCommittedOnceAMajorityHasIt() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect(1);
        cluster.isolate(3L);

        cluster.run(1, "a");

        assertThat(cluster.raft(1).commitIndex()).isEqualTo(2);
        assertThat(cluster.applied()).containsExactly(List.of("a"), List.of("a"), List.of());
    }

    @Test
    void withoutAMajorityNothingIsCommitted() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect(1);
        cluster.isolate(2L, 3L);

        cluster.run(1, "a");

        assertThat(cluster.raft(1).commitIndex()).isEqualTo(1);
        assertThat(cluster.node(1).applied()).isEmpty();
    }

    /** Figure 8, (a) to (c): the entry of term 2 is on a majority, and yet may be overwritten. */
    @Test
    void onlyCountsReplicasForEntriesOfItsOwnTerm() {
        TestNode leader =
                TestCluster.of(5, CoreSettings.without(Feature.PRE_VOTE)).node(1);
        leader.storage.append(List.of(Entry.empty(1, 1), Entry.empty(2, 2)));
        leader.storage.save(new HardState(3, 0, 1));
        leader.crashAndRestart();
        leader.raft().campaign();
        leader.work();
        leader.raft().step(new Message.RequestVoteResponse(2, 1, 4, false));
        leader.raft().step(new Message.RequestVoteResponse(3, 1, 4, false));
        leader.work();
        assertThat(leader.raft().role()).isEqualTo(Role.LEADER);

        leader.raft().step(new Message.AppendEntriesResponse(2, 1, 4, 2, false, 0, 0));
        leader.raft().step(new Message.AppendEntriesResponse(3, 1, 4, 2, false, 0, 0));
        leader.work();
        assertThat(leader.raft().commitIndex()).as("index 2 is of term 2").isEqualTo(1);

        // (e): once an entry of the leader's own term is on a majority, all entries before it are committed too.
        leader.raft().step(new Message.AppendEntriesResponse(2, 1, 4, 3, false, 0, 0));
        leader.raft().step(new Message.AppendEntriesResponse(3, 1, 4, 3, false, 0, 0));
        leader.work();
        assertThat(leader.raft().commitIndex()).isEqualTo(3);
    }

    @Test
    void aLeaderCountsItselfOnlyForWhatItHasOnDisk() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect(1);
        cluster.isolate(3L);
        cluster.node(1).stallStorage(true);

        cluster.run(1, "a");
        assertThat(cluster.raft(1).commitIndex()).as("only node 2 has it").isEqualTo(1);

        cluster.node(1).stallStorage(false);
        cluster.settle();
        assertThat(cluster.raft(1).commitIndex()).isEqualTo(2);
    }

    @Test
    void aLeaderCommitsWithoutItsOwnDiskButAppliesOnlyWhatItHas() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect(1);
        cluster.node(1).stallStorage(true);

        cluster.run(1, "a");
        assertThat(cluster.raft(1).commitIndex()).isEqualTo(2);
        assertThat(cluster.applied()).containsExactly(List.of(), List.of("a"), List.of("a"));

        cluster.node(1).stallStorage(false);
        cluster.settle();
        assertThat(cluster.node(1).applied()).containsExactly("a");
    }

    @Test
    void aSingleVoterCommitsOnlyWhatIsOnDisk() {
        TestCluster cluster = TestCluster.of(1);
        cluster.elect(1);
        cluster.node(1).stallStorage(true);

        cluster.run(1, "a");
        assertThat(cluster.raft(1).commitIndex()).isEqualTo(1);

        cluster.node(1).stallStorage(false);
        cluster.settle();
        assertThat(cluster.node(1).applied()).containsExactly("a");
    }

    @Test
    void onStartCommitIsAtLeastWhatWasApplied() {
        TestCluster cluster = TestCluster.of(1);
        cluster.elect(1);
        cluster.run(1, "a");
        TestNode node = cluster.node(1);
        node.storage.save(new HardState(1, 1, 0));

        node.crashAndRestart();

        assertThat(node.raft().commitIndex()).isEqualTo(2);
        assertThat(node.raft().appliedIndex()).isEqualTo(2);
    }

    @Test
    void proposalsPastTheLimitOfUncommittedBytesAreDroppedUntilOthersAreApplied() {
        TestCluster cluster = TestCluster.of(3, CoreSettings.limited(new Limits(1 << 20, 4 << 20, 10, 256, 8 << 20)));
        cluster.elect(1);
        cluster.isolate(2L, 3L);
        assertThat(cluster.propose(1, "a-very-long-first-one").outcome()).isEqualTo(Outcome.APPENDED);
        assertThat(cluster.propose(1, "b").outcome()).isEqualTo(Outcome.DROPPED_LIMIT);

        cluster.heal();
        cluster.tickAll(2);

        assertThat(cluster.propose(1, "b")).isEqualTo(new ProposeResult(Outcome.APPENDED, 1, 3));
    }

    @Test
    void committedEntriesAreHandedOutInBoundedPieces() {
        TestCluster cluster = TestCluster.of(1, CoreSettings.limited(new Limits(1 << 20, 20, 64 << 20, 256, 8 << 20)));
        cluster.elect(1);
        TestNode node = cluster.node(1);
        node.stallApply(true);
        cluster.run(1, "12345678", "12345678", "12345678");

        List<Integer> pieces = new ArrayList<>();
        node.stallApply(false);
        while (node.applied().size() < 3) {
            int before = node.applied().size();
            node.apply(new ArrayList<>());
            pieces.add(node.applied().size() - before);
            node.handleReady(new ArrayList<>());
        }

        assertThat(pieces).containsExactly(1, 1, 1);
    }
}
