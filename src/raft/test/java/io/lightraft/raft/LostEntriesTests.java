package io.lightraft.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.confchange.ConfChange.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections with a node that has lost an entry which it had acknowledged. */
class LostEntriesTests {
    private static final int TEN_ELECTION_TIMEOUTS = 100;

    @Test
    void noLeaderIsElectedWhileTheOnlyCopyIsAway() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect(1);
        cluster.isolate(3L);
        writeAndDamage(cluster, List.of(2L));
        cluster.heal();
        cluster.isolate(1L);

        cluster.tickAll(TEN_ELECTION_TIMEOUTS);
        assertThat(cluster.raft(2).leaderId()).isZero();
        assertThat(cluster.raft(3).leaderId()).isZero();

        cluster.heal();
        cluster.tickAll(TEN_ELECTION_TIMEOUTS);
        assertThat(cluster.applied()).containsOnly(List.of("written"));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void oneOtherNodeWithTheEntryIsEnough(long away) {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect(1);
        writeAndDamage(cluster, List.of(2L));
        cluster.isolate(away);

        cluster.tickAll(TEN_ELECTION_TIMEOUTS);

        assertThat(cluster.node(2).applied()).containsExactly("written");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void theClusterGoesOnIfNoNodeHasTheEntry(int voters) {
        TestCluster cluster = TestCluster.of(voters);
        cluster.elect(1);
        writeAndDamage(cluster, cluster.raft(1).confState().voters());

        cluster.tickAll(TEN_ELECTION_TIMEOUTS);
        cluster.run(cluster.raft(1).leaderId(), "next");

        assertThat(cluster.applied()).containsOnly(List.of("next"));
    }

    @Test
    void campaignsThatFailDoNotRaiseTheTerm() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect(1);
        writeAndDamage(cluster, List.of(2L));
        long term = cluster.raft(2).term();

        cluster.isolate(2L);
        cluster.tickAll(TEN_ELECTION_TIMEOUTS);

        assertThat(cluster.raft(2).term()).isEqualTo(term);
    }

    @Test
    void aVoterThatNeverCampaignsShowsByItsVoteThatItLacksTheEntry() {
        TestCluster cluster = TestCluster.of(2);
        cluster.elect(1);
        cluster.isolate(2L);
        writeAndDamage(cluster, List.of(1L));
        cluster.heal();

        cluster.lose(message -> message instanceof Message.RequestPreVote && message.from() == 2);
        cluster.tickAll(TEN_ELECTION_TIMEOUTS);
        cluster.run(1, "next");

        assertThat(cluster.applied()).containsOnly(List.of("next"));
    }

    @Test
    void aVoterThatDoesNotKnowOfItsPromotionIsToldAndBringsTheEntryBack() {
        TestCluster cluster = TestCluster.of(1);
        cluster.elect(1);
        cluster.add(2, cluster.raft(1).confState());
        cluster.raft(1).proposeConfChange(ConfChange.of(Kind.ADD_LEARNER, 2));
        cluster.settle();
        cluster.node(1).stallStorage(true);
        cluster.raft(1).proposeConfChange(ConfChange.of(Kind.ADD_VOTER, 2));
        cluster.run(1, "written");
        cluster.isolate(2L);
        cluster.node(1).stallApply(true);
        cluster.node(1).stallStorage(false);
        cluster.settle();
        long last = cluster.node(1).storage.lastIndex();
        cluster.node(1).storage.save(new HardState(cluster.raft(1).term(), 1, last)); // a commit alone isn't stored
        cluster.node(1).storage.damageLastEntry();
        cluster.node(1).crashAndRestart();
        assertThat(cluster.raft(2).isLearner()).isTrue();

        cluster.heal();
        cluster.tickAll(TEN_ELECTION_TIMEOUTS);

        assertThat(cluster.applied()).containsOnly(List.of("written"));
    }

    /** @param lostEntries the write alone, or all back to the promotion of the node that has the other copy */
    @ParameterizedTest
    @CsvSource({"1, 1", "1, 2", "3, 1", "3, 2"})
    void noLeaderIsElectedWhileTheOnlyCopyIsOnANewVoter(int lostEntries, long firstCandidate) {
        TestCluster cluster = TestCluster.of(2);
        cluster.elect(1);
        cluster.add(3, cluster.raft(1).confState());
        cluster.raft(1).proposeConfChange(ConfChange.of(Kind.ADD_LEARNER, 3));
        cluster.tickAll(3);
        long beforePromotion = cluster.raft(1).lastIndex();
        cluster.node(2).stallApply(true);
        cluster.raft(1).proposeConfChange(ConfChange.of(Kind.ADD_VOTER, 3));
        cluster.settle();
        cluster.raft(1).transferLeadership(3);
        cluster.settle();
        cluster.isolate(1L);
        cluster.run(3, "written");
        assertThat(cluster.node(3).applied()).containsExactly("written");

        MemoryLogStorage disk = cluster.node(2).storage;
        disk.save(new HardState(cluster.raft(2).term(), 3, beforePromotion)); // a commit alone isn't stored
        for (int i = 0; i < lostEntries; i++) {
            disk.damageLastEntry();
        }
        cluster.node(2).crashAndRestart();
        assertThat(cluster.raft(2).confState().voters()).containsExactly(1L, 2L);
        cluster.heal();
        cluster.isolate(3L);
        cluster.lose(message -> message instanceof Message.Committed);
        cluster.node(1).crashAndRestart(); // it forgets its leader
        cluster.tick(firstCandidate, TEN_ELECTION_TIMEOUTS);
        cluster.tickAll(TEN_ELECTION_TIMEOUTS);

        assertThat(cluster.raft(1).leaderId()).isZero();
        assertThat(cluster.raft(2).leaderId()).isZero();

        cluster.heal();
        cluster.tickAll(TEN_ELECTION_TIMEOUTS);

        assertThat(cluster.applied()).containsOnly(List.of("written"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theClusterGoesOnIfTheNewVoterLacksTheEntryToo(boolean wasLearner) {
        TestCluster cluster = TestCluster.of(2);
        cluster.elect(1);
        cluster.add(3, cluster.raft(1).confState());
        if (wasLearner) {
            cluster.raft(1).proposeConfChange(ConfChange.of(Kind.ADD_LEARNER, 3));
        }
        cluster.tickAll(3);
        cluster.isolate(2L);
        cluster.raft(1).proposeConfChange(ConfChange.of(Kind.ADD_VOTER, 3));
        cluster.settle();
        cluster.isolate(3L);
        writeAndDamage(cluster, List.of(1L));
        cluster.heal();

        cluster.tickAll(TEN_ELECTION_TIMEOUTS);
        cluster.run(cluster.raft(1).leaderId(), "next");

        assertThat(cluster.applied()).containsOnly(List.of("next"));
    }

    /** @param lostEntries the write alone, or the removal too */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theClusterDoesNotWaitForARemovedVoter(int lostEntries) {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect(1);
        long beforeRemoval = cluster.raft(1).lastIndex();
        cluster.node(1).stallApply(true);
        cluster.raft(1).proposeConfChange(ConfChange.of(Kind.REMOVE, 2));
        cluster.tickAll(3);
        cluster.isolate(1L);
        cluster.run(1, "never committed");
        cluster.tickAll(TEN_ELECTION_TIMEOUTS);
        MemoryLogStorage disk = cluster.node(1).storage;
        disk.save(new HardState(cluster.raft(1).term(), 1, beforeRemoval)); // a commit alone isn't stored
        for (int i = 0; i < lostEntries; i++) {
            disk.damageLastEntry();
        }
        cluster.node(1).crashAndRestart();
        assertThat(cluster.raft(1).confState().voters()).containsExactly(1L, 2L, 3L);
        assertThat(cluster.raft(3).confState().voters()).containsExactly(1L, 3L);

        cluster.heal();
        cluster.isolate(2L);
        cluster.tickAll(TEN_ELECTION_TIMEOUTS);
        assertThat(cluster.raft(1).leaderId()).isNotZero();
        cluster.run(cluster.raft(1).leaderId(), "next");

        assertThat(cluster.node(1).applied()).containsExactly("next");
        assertThat(cluster.node(3).applied()).containsExactly("next");
    }

    private static void writeAndDamage(TestCluster cluster, List<Long> damaged) {
        damaged.forEach(id -> cluster.node(id).stallApply(true));
        cluster.run(1, "written");
        for (long id : damaged) {
            cluster.node(id).storage.damageLastEntry();
            cluster.node(id).crashAndRestart();
        }
    }
}
