package io.lightraft.node.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Seeds;
import io.lightraft.common.ContentDigest;
import io.lightraft.common.DroppedWrites;
import io.lightraft.common.HowTo;
import io.lightraft.node.api.state.StateDamage;
import io.lightraft.node.api.state.StateHashes;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.ConfState;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whose state counts as evidence, in clusters of detectors that exchange their frames. Nodes are named by raft id. */
class WitnessTests {

    private static final String RIGHT = "right";
    private static final String FLIPPED = "flipped";

    private final Map<Long, Peer> peers = new TreeMap<>();
    private final Deque<Runnable> inFlight = new ArrayDeque<>();
    private List<Long> voters = List.of();
    private long index;

    private final class Peer implements StateHashes, StateDamage {
        final Quarantine quarantine = new Quarantine(null, reason -> {});
        final DivergenceDetector detector;
        String value = RIGHT;
        Optional<String> damage = Optional.empty();
        Optional<DroppedWrites> dropped = Optional.of(DroppedWrites.NONE);
        boolean up = true;

        Peer(long id) {
            detector = new DivergenceDetector(
                    id,
                    () -> ConfState.ofVoters(voters),
                    this,
                    quarantine,
                    frame -> running()
                            .filter(peer -> !equals(peer))
                            .forEach(peer -> inFlight.add(() -> peer.receive(id, frame))),
                    HowTo.SERVER);
        }

        void receive(long from, Frame frame) {
            if (frame instanceof Frame.Hash hash) {
                detector.received(from, hash, /* fromLeader= */ false);
            } else {
                detector.received((Frame.Trusted) frame);
            }
        }

        void copy(long source) throws IOException {
            quarantine.record().markCopy();
            value = node(source).value;
            dropped = node(source).dropped;
            damage = Optional.empty();
            detector.stateReplaced();
        }

        @Override
        public String engine() {
            return "3.53 amd64";
        }

        @Override
        public String runningHash(long at) {
            return value;
        }

        void drop(long write) {
            dropped = dropped.map(earlier -> earlier.plus(write));
        }

        @Override
        public Optional<DroppedWrites> droppedWrites(long at) {
            return dropped;
        }

        @Override
        public void onContent(BiConsumer<Long, ContentDigest> listener) {}

        @Override
        public StateDamage damage() {
            return this;
        }

        @Override
        public Optional<String> finding() {
            return damage;
        }
    }

    private void start(int size) {
        peers.clear();
        voters = LongStream.rangeClosed(1, size).boxed().toList();
        voters.forEach(id -> peers.put(id, new Peer(id)));
    }

    private Peer node(long id) {
        return Objects.requireNonNull(peers.get(id));
    }

    private Stream<Peer> running() {
        return peers.values().stream().filter(peer -> peer.up);
    }

    private void onAll(Consumer<Peer> action) {
        running().forEach(action);
        settle();
    }

    private void settle() {
        while (!inFlight.isEmpty()) {
            inFlight.remove().run();
        }
        running().forEach(peer -> peer.detector.tick(id -> node(id).up));
    }

    private void compare() {
        index++;
        onAll(peer -> peer.detector.content(
                index,
                new ContentDigest(
                        peer.value,
                        List.of(
                                new ContentDigest.Part("table account", peer.value),
                                new ContentDigest.Part("table other", RIGHT)))));
    }

    private List<Long> quarantined() {
        return voters.stream()
                .filter(id -> node(id).quarantine.reason() != null)
                .toList();
    }

    private void spreadDamage(int size) throws IOException {
        start(size);
        node(1).value = FLIPPED;
        node(2).copy(1);
    }

    @Test
    void nodesThatHaveDroppedAWriteDoNotOutvoteTheOneThatHasAppliedIt() {
        start(3);
        node(1).value = FLIPPED;
        node(2).drop(17);
        node(3).drop(17);
        compare();
        onAll(peer -> peer.detector.openRound(index));

        assertThat(quarantined()).isEmpty();
        assertThat(peers.values())
                .allSatisfy(peer ->
                        assertThat(peer.quarantine.alarm()).contains("may have dropped a write", "/admin/trust"));

        node(2).detector.trust(1, index);
        settle();
        assertThat(quarantined()).containsExactly(2L, 3L);
    }

    @Test
    void aNodeThatHasDroppedMoreWritesThanTheMajorityIsOutvoted() {
        start(3);
        node(1).value = FLIPPED;
        for (long write = 1; write <= 200; write++) {
            long failsEverywhere = write;
            peers.values().forEach(peer -> peer.drop(failsEverywhere));
            if (write > 190) {
                node(1).drop(write * 1_000_003);
            }
        }
        compare();

        assertThat(quarantined()).containsExactly(1L);
    }

    @Test
    void itsOwnDroppedWritesDoNotMakeUpForOneThatOnlyItHasApplied() {
        start(3);
        node(1).value = FLIPPED;
        node(1).drop(1_000_003);
        node(1).drop(2_000_003);
        node(2).drop(17);
        node(3).drop(17);
        compare();

        assertThat(quarantined()).isEmpty();
    }

    @Test
    void nodesOfAReleaseThatDoesNotReportDroppedWritesOutvoteNobody() {
        start(3);
        node(1).value = FLIPPED;
        node(2).dropped = Optional.empty();
        node(3).dropped = Optional.empty();
        compare();

        assertThat(quarantined()).isEmpty();
        assertThat(node(1).quarantine.alarm()).contains("/admin/trust");
    }

    @Test
    void trustAlsoRebuildsANodeThatHasTheSameContentButHasDroppedOtherWrites() {
        start(3);
        node(3).drop(17);
        compare();
        node(1).detector.trust(1, index);
        settle();

        assertThat(quarantined()).containsExactly(3L);
    }

    @Test
    void aNodeAndItsCopyDoNotOutvoteTheThirdAndTheAlarmNamesTheTable() throws IOException {
        spreadDamage(3);
        compare();
        onAll(peer -> peer.detector.openRound(index));

        assertThat(quarantined()).isEmpty();
        assertThat(peers.values())
                .allSatisfy(peer -> assertThat(peer.quarantine.alarm()).contains("(table account)", "/admin/trust"));
        assertThat(node(2).detector.wantsComparison(id -> true)).isFalse();
    }

    @Test
    void twoIndependentNodesOutvoteANodeWithItsCopyAndTheCopyOfThat() throws IOException {
        spreadDamage(5);
        node(3).copy(2);
        compare();

        assertThat(quarantined()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aCopyIsNotConfirmedByItsSourceWhileTheThirdNodeIsDown() throws IOException {
        spreadDamage(3);
        node(3).up = false;
        compare();
        node(3).up = true;
        assertThat(node(2).detector.wantsComparison(id -> true)).isTrue();
        compare();

        assertThat(quarantined()).isEmpty();
    }

    @Test
    void copiesGetTheirVotesOnceAllVotersAreEqual() throws IOException {
        start(3);
        node(2).copy(1);
        node(3).copy(1);
        compare();
        node(1).value = FLIPPED;
        compare();

        assertThat(quarantined()).containsExactly(1L);
    }

    @Test
    void aComparisonOfTheFormerStateDoesNotConfirmACopy() throws IOException {
        start(3);
        node(2).quarantine.record().markCopy(); // the raft loop has not heard of it yet
        compare();

        assertThat(node(2).quarantine.record().witness()).isEqualTo(Frame.Witness.COPY);
    }

    @Test
    void theOperatorsChoiceQuarantinesTheNodesThatDifferFromIt() throws IOException {
        spreadDamage(3);
        compare();
        node(1).detector.trust(3, index);
        settle();

        assertThat(quarantined()).containsExactly(1L, 2L);
    }

    @Test
    void aChoiceThatCouldNotRebuildTheOthersIsRefused() {
        start(5);
        node(1).value = FLIPPED;
        node(5).up = false;
        compare();
        DivergenceDetector asked = node(2).detector;

        assertThatThrownBy(() -> asked.trust(1, index)).hasMessageContaining("can't be trusted");
        assertThatThrownBy(() -> asked.trust(5, index)).hasMessageContaining("has not reported");
        assertThatThrownBy(() -> asked.trust(9, index)).hasMessageContaining("not a voter");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void damagedNodesAreQuarantinedOnlyWhileAnotherVoterIsSound(int size) {
        start(size);
        for (int id = 1; id <= size; id++) {
            assertThat(quarantined()).hasSize(id - 1);
            node(id).damage = Optional.of("page 7");
            settle();
            onAll(peer -> peer.detector.announceDamage(1));
        }

        assertThat(quarantined()).isEmpty();
        assertThat(node(1).quarantine.alarm()).contains("page 7", "restore a backup");
    }

    @Test
    void noOrderOfCopiesOutagesAndComparisonsLetsOneFlippedBitOutvoteASoundNode() throws IOException {
        for (long seed : Seeds.upTo(300)) {
            Random random = new Random(seed);
            start(2 + random.nextInt(6));
            int flipAt = random.nextInt(10);
            for (int step = 0; step < 30; step++) {
                Peer peer = node(1 + random.nextInt(voters.size()));
                if (step == flipAt) {
                    peer.value = FLIPPED;
                }
                switch (random.nextInt(4)) {
                    case 0 -> peer.copy(1 + random.nextInt(voters.size()));
                    case 1 -> peer.up = !peer.up;
                    case 2 -> {
                        index++;
                        onAll(each -> each.detector.openRound(index));
                    }
                    default -> compare();
                }
                assertThat(quarantined())
                        .as("seed %d, step %d", seed, step)
                        .allMatch(id -> node(id).value.equals(FLIPPED));
            }
        }
    }
}
