package io.lightraft.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.ContentDigest;
import io.lightraft.common.DroppedWrites;
import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.ContentHashes;
import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.state.StateHashes;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.ConfState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests when a node that differs goes into quarantine, and when there is only an alarm. */
class DivergenceDetectorTests {

    private static final String ENGINE = "3.53 amd64";

    private final List<Frame> sent = new ArrayList<>();
    private final Map<Long, String> own = new HashMap<>();
    private final Quarantine quarantine = new Quarantine(null, reason -> {});
    private List<Long> voters = List.of(1L, 2L, 3L);
    private final DivergenceDetector detector = detector();

    private DivergenceDetector detector() {
        return new DivergenceDetector(
                1,
                () -> ConfState.ofVoters(voters),
                new StateHashes() {
                    @Override
                    public String engine() {
                        return ENGINE;
                    }

                    @Override
                    public @Nullable String runningHash(long index) {
                        return own.get(index);
                    }

                    @Override
                    public void onContent(BiConsumer<Long, ContentDigest> listener) {}
                },
                quarantine,
                sent::add,
                HowTo.SERVER);
    }

    private static Frame.Hash hash(boolean content, long index, String hash, String engine) {
        return new Frame.Hash(
                content, index, hash, engine, Frame.Witness.INDEPENDENT, List.of(), Optional.of(DroppedWrites.NONE));
    }

    private void report(long from, long index, String hash) {
        detector.received(from, hash(false, index, hash, ENGINE), false);
    }

    private void lead(long index, String hash) {
        own.put(index, hash);
        detector.openRound(index);
    }

    @Test
    void equalNodesTellNoMoreHashesUntilAnEntryIsApplied() {
        lead(7, "a");
        assertThat(sent).containsExactly(hash(false, 7, "a", ENGINE));
        detector.openRound(7);
        assertThat(sent).as("again, as there was no answer").hasSize(2);
        report(2, 7, "a");
        report(3, 7, "a");
        detector.openRound(7);
        assertThat(sent).hasSize(2);
        assertThat(quarantine.reason()).isNull();
        assertThat(quarantine.alarm()).isNull();
    }

    @Test
    void theContentOfANodeThatHashesForMinutesIsComparedAllTheSame() {
        CompletableFuture<ContentHashes> asked = new CompletableFuture<>();
        detector.awaitContent(5, List.of(), asked, new LoopDeadline(1));
        detector.content(5, ContentDigest.of("x"));
        detector.received(2, hash(true, 5, "x", ENGINE), false);
        for (int index = 6; index < 106; index++) {
            lead(index, "a");
        }
        detector.received(3, hash(true, 5, "x", ENGINE), false);
        assertThat(asked).isCompletedWithValueMatching(hashes -> Boolean.TRUE.equals(hashes.equal()));
    }

    @Test
    void theLatestContentHashesCanBeSentAgain() {
        lead(4, "running");
        for (int index = 5; index <= 8; index++) {
            detector.content(index, ContentDigest.of("x" + index));
        }
        detector.received(2, hash(true, 9, "not computed here yet", ENGINE), false);

        assertThat(detector.latestContentHashes()).extracting(Frame.Hash::hash).containsExactly("x5", "x6", "x7", "x8");
    }

    @Test
    void hashesThatAreSentAgainPushNoNewerComparisonOut() {
        for (int index = 1; index <= 100; index++) {
            detector.content(index, ContentDigest.of("x"));
        }
        CompletableFuture<ContentHashes> asked = new CompletableFuture<>();
        detector.awaitContent(100, List.of(), asked, new LoopDeadline(1));

        for (int index = 1; index <= 100; index++) {
            detector.received(2, hash(true, index, "x", ENGINE), false);
        }
        detector.received(3, hash(true, 100, "x", ENGINE), false);

        assertThat(asked).isCompletedWithValueMatching(hashes -> Boolean.TRUE.equals(hashes.equal()));
    }

    @Test
    void anOldContentHashThatIsSentAgainEndsNoAlarm() {
        Frame.Hash old = hash(true, 5, "x", ENGINE);
        detector.content(5, ContentDigest.of("x"));
        detector.received(2, old, false);
        detector.received(3, old, false);
        detector.content(6, ContentDigest.of("y"));
        detector.received(2, hash(true, 6, "y", ENGINE), false);
        detector.received(3, hash(true, 6, "z", ENGINE), false);

        detector.received(2, old, false);

        assertThat(quarantine.alarm()).contains("as of index 6");
    }

    @Test
    void aNodeThatDiffersFromAMajorityGoesIntoQuarantine() {
        lead(7, "a");
        report(2, 7, "b");
        assertThat(quarantine.reason()).as("one is no majority").isNull();
        report(3, 7, "b");
        assertThat(quarantine.reason()).contains("majority", "index 7");
        assertThat(quarantine.reason()).isNotNull();
    }

    @Test
    void aNodeOfTheMajorityOnlyRaisesAnAlarmThatNamesTheOther() {
        lead(7, "a");
        report(3, 7, "b");
        assertThat(quarantine.alarm()).as("the third may still decide").isNull();
        report(2, 7, "a");
        assertThat(quarantine.alarm()).contains("node 2 has a different hash");
        assertThat(quarantine.reason()).isNull();
        lead(8, "c");
        report(2, 8, "c");
        report(3, 8, "c");
        assertThat(quarantine.alarm()).as("after it was rebuilt").isNull();
    }

    @Test
    void withoutAMajorityThereIsOnlyAnAlarm() {
        lead(7, "a");
        report(2, 7, "b");
        lead(8, "x");
        assertThat(quarantine.alarm()).contains("no majority");
        report(2, 8, "y");
        report(3, 8, "z");
        assertThat(quarantine.reason()).isNull();
    }

    @Test
    void nodesWithAnotherEngineDontCountForAMajority() {
        lead(7, "a");
        for (long other : List.of(2L, 3L)) {
            detector.received(other, hash(false, 7, "b", "3.99 arm64"), false);
        }
        assertThat(quarantine.reason()).isNull();
        assertThat(quarantine.alarm()).isNotNull();
    }

    @Test
    void aLearnerDoesNotCountForAMajority() {
        voters = List.of(1L, 2L, 3L, 4L);
        lead(7, "a");
        report(2, 7, "b");
        report(5, 7, "b");
        report(3, 7, "b");
        assertThat(quarantine.reason()).as("two of four").isNull();
    }

    @Test
    void aFollowerAnswersTheLeaderOnceItHasAppliedThatFar() {
        detector.received(2, hash(false, 9, "a", ENGINE), true);
        assertThat(sent).isEmpty();
        detector.applied(8);
        assertThat(sent).isEmpty();
        own.put(9L, "a");
        detector.applied(10);
        assertThat(sent).containsExactly(hash(false, 9, "a", ENGINE));
    }

    @Test
    void contentHashesAreReportedWhenAllHaveAnsweredOrAtTheDeadline() {
        CompletableFuture<ContentHashes> all = new CompletableFuture<>();
        detector.awaitContent(5, List.of(), all, new LoopDeadline(1000));
        detector.content(5, ContentDigest.of("a"));
        detector.received(2, hash(true, 5, "a", ENGINE), false);
        assertThat(all).isNotDone();
        detector.received(3, hash(true, 5, "b", ENGINE), false);
        assertThat(all)
                .isCompletedWithValue(new ContentHashes(
                        5,
                        false,
                        List.of(
                                new ContentHashes.OfNode(NodeId.of(0), "a", true),
                                new ContentHashes.OfNode(NodeId.of(1), "a", true),
                                new ContentHashes.OfNode(NodeId.of(2), "b", false)),
                        List.of()));

        CompletableFuture<ContentHashes> some = new CompletableFuture<>();
        detector.awaitContent(6, List.of(), some, new LoopDeadline(1000));
        detector.content(6, ContentDigest.of("a"));
        detector.expire(999);
        assertThat(some).isNotDone();
        detector.expire(1000);
        assertThat(some.join().nodes()).extracting(ContentHashes.OfNode::equal).containsExactly(null, null, null);
        assertThat(some.join().equal()).as("not known").isNull();

        CompletableFuture<ContentHashes> two = new CompletableFuture<>();
        detector.awaitContent(7, List.of(), two, new LoopDeadline(1000));
        detector.content(7, ContentDigest.of("a"));
        detector.received(2, hash(true, 7, "b", ENGINE), false);
        detector.expire(1000);
        assertThat(two.join().equal())
                .as("a difference, although one node is silent")
                .isFalse();
    }

    @Test
    void aComparisonDoesNotWaitForMissingNodes() {
        CompletableFuture<ContentHashes> asked = new CompletableFuture<>();
        detector.awaitContent(5, List.of(3L), asked, new LoopDeadline(1000));
        detector.content(5, ContentDigest.of("a"));
        assertThat(asked).isNotDone();

        detector.received(2, hash(true, 5, "a", ENGINE), false);

        assertThat(asked).isDone();
        assertThat(asked.join().nodes()).extracting(ContentHashes.OfNode::hash).containsExactly("a", "a", null);
    }

    @Test
    void warnsWhileMembersRunDifferentReleasesOfSqlite() {
        lead(7, "a");
        assertThat(detector.engines(id -> true))
                .as("until the connected members have reported")
                .isNull();
        report(2, 7, "a");
        assertThat(detector.engines(id -> id != 3)).isEqualTo(ENGINE);

        detector.received(3, hash(false, 7, "a", "3.55.0.0 amd64"), false);
        assertThat(quarantine.alarm()).contains("this node has 3.53", "node 2 has 3.55.0.");
        assertThat(detector.engines(id -> true)).isEqualTo("3.53 amd64 and 3.55.0.0 amd64");

        report(3, 7, "a");
        assertThat(quarantine.alarm()).isNull();
    }

    @Test
    void anIdleClusterStillRepeatsItsRoundNowAndThen() {
        lead(7, "a");
        report(2, 7, "a");
        report(3, 7, "a");
        for (int i = 0; i < 10; i++) {
            detector.openRound(7);
        }
        assertThat(sent).hasSize(3);
    }
}
