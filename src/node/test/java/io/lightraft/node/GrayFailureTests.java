package io.lightraft.node;

import static io.lightraft.node.SimulationWorker.FOR_EVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Fault;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.WriteLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates machines that half work, with the default timings. Progress must resume while the fault lasts. Each episode
 * ends with the checks of {@link Simulation}: all nodes converge, and the clients' history is linearizable.
 */
class GrayFailureTests {

    private static final int SECOND = 50;

    enum Failure {
        HUNG_LOG(Fault.LOG_STALLED, 5),
        HUNG_DATABASE(Fault.APPLY_STALLED, 6),
        SLOW_LOG(Fault.LOG_SLOW, 15),
        LOST_LARGE_PACKETS(Fault.RECEIVE_STALLED, 8);

        final Fault fault;

        /** The time within which writes must be fast again. */
        final int seconds;

        Failure(Fault fault, int seconds) {
            this.fault = fault;
            this.seconds = seconds;
        }

        void inject(Simulation world, SimulationNode node) {
            switch (this) {
                case HUNG_LOG -> node.logDisk.slowDown(FOR_EVER);
                case HUNG_DATABASE -> node.databaseDisk.slowDown(FOR_EVER);
                case SLOW_LOG -> node.logDisk.slowDown(SECOND * 8 / 10);
                case LOST_LARGE_PACKETS -> world.network.loseEntries(node.id);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void writesResumeWithoutTheFaultyNodeWhichNamesTheCause(Failure failure) {
        forEachSeed(20, world -> {
            SimulationNode leader = leader(world);
            SimulationNode victim = world.random.nextBoolean() ? leader : world.anyNode();

            failure.inject(world, victim);
            load(world, failure.seconds);

            assertWritesAreFast(world, victim);
            assertThat(leader(world) == leader).as("the leader stays").isEqualTo(victim != leader);
            assertThat(victim.status().ready()).isFalse();
            assertThat(victim.status().impediment()).isNotNull();
            assertThat(leader(world).status().condition().peerFaults())
                    .containsOnlyKeys(NodeId.ofRaftId(victim.id))
                    .containsValue(failure.fault);

            world.heal();
            world.runFor(11 * SECOND);
            assertAllAreReady(world);
        });
    }

    @Test
    void writesResumeWhileANodeIsCutOffInOneDirection() {
        forEachSeed(20, world -> {
            SimulationNode victim = world.random.nextBoolean() ? leader(world) : world.anyNode();
            boolean outgoing = world.random.nextBoolean();

            for (SimulationNode other : others(world, victim)) {
                world.network.cut(outgoing ? victim.id : other.id, outgoing ? other.id : victim.id);
            }
            load(world, 10);

            assertWritesAreFast(world, victim);
        });
    }

    @Test
    void aFollowerWhoseWritesAreLostOnTheWayIsNotReadyUntilTheyArrive() {
        forEachSeed(5, world -> {
            SimulationNode leader = leader(world);
            SimulationNode victim = anyOther(world, leader);
            world.runFor(SECOND);

            world.network.loseEntries(victim.id);
            write(world, victim, SECOND);
            world.runFor(4 * SECOND);

            assertThat(victim.status().ready()).isFalse();
            assertThat(victim.status().impediment()).contains("don't reach the leader");
            assertThat(leader(world)).isSameAs(leader);
            world.heal();
            world.runFor(SECOND);
            assertAllAreReady(world);
        });
    }

    @Test
    void aLeaderThatGetsTheWritesOfNoFollowerHandsOver() {
        forEachSeed(5, world -> {
            SimulationNode victim = leader(world);
            world.runFor(SECOND);

            world.network.loseEntries(victim.id);
            List<CompletableFuture<String>> writes = others(world, victim).stream()
                    .map(node -> write(world, node, 30 * SECOND))
                    .toList();
            world.runFor(7 * SECOND);

            assertThat(writes).allSatisfy(write -> assertThat(write).isCompleted());
            assertWritesAreFast(world, victim);
        });
    }

    @Test
    void writesThatWaitForTheWriteLockAreNoFault() {
        forEachSeed(3, world -> {
            SimulationNode leader = leader(world);
            CompletableFuture<WriteLock<String>> lock = leader.lockWrites(30 * SECOND);
            world.runFor(SECOND);

            world.nodes().forEach(node -> write(world, node, 30 * SECOND));
            world.runFor(10 * SECOND);

            assertAllAreReady(world);
            assertThat(leader.status().impediment()).contains("holds the write lock");
            lock.join().release();
        });
    }

    @Test
    void aLeaderWithASlowDatabaseHandsOver() {
        forEachSeed(10, world -> {
            SimulationNode slow = leader(world);

            slow.databaseDisk.slowDown(SECOND);
            load(world, 15);

            assertWritesAreFast(world, slow);
            assertThat(slow.status().role()).isEqualTo(NodeRole.FOLLOWER);
            assertThat(slow.status().condition().fault()).isEqualTo(Fault.APPLY_SLOW);
        });
    }

    @Test
    void aFollowerThatAppliesSlowlyIsNotReadyAndIsNeitherChosenNorElected() {
        forEachSeed(20, world -> {
            SimulationNode leader = leader(world);
            SimulationNode slow = anyOther(world, leader);
            long term = leader.status().term();
            slow.databaseDisk.slowDown(SECOND * 29 / 10);
            load(world, 12);
            // It is under 6 s behind, and is forgiven that whenever a batch happens to begin with the newest entry.
            for (int second = 0; second < 30 && slow.status().ready(); second++) {
                load(world, 1);
            }
            assertThat(slow.status().ready()).isFalse();

            if (world.random.nextBoolean()) {
                CompletableFuture<Void> done = new CompletableFuture<>();
                leader.core()
                        .transfer
                        .begin(0, isLastObstacle -> true, done, leader.core().deadline(Duration.ofSeconds(1)));
                world.runFor(SECOND);
                assertThat(done).isCompleted();
            } else {
                world.runFor(SECOND / 2);
                world.isolate(leader.id);
                load(world, 8);
            }

            assertThat(leader(world)).isNotIn(leader, slow);
            assertThat(leader(world).status().term()).isGreaterThan(term);
        });
    }

    @Test
    void clientsOfAStalledNodeAreAnsweredLongBeforeTheirDeadline() {
        forEachSeed(5, world -> {
            SimulationNode hung = leader(world);
            hung.databaseDisk.slowDown(FOR_EVER);

            CompletableFuture<String> inFlight = write(world, hung, 60 * SECOND);
            world.runFor(8 * SECOND);
            CompletableFuture<String> later = write(world, hung, 60 * SECOND);
            world.runFor(SECOND / 5);

            assertThat(inFlight)
                    .failsWithin(Duration.ZERO)
                    .withThrowableThat()
                    .withCauseInstanceOf(ReplicaException.OutcomeUnknown.class);
            assertThat(later)
                    .failsWithin(Duration.ZERO)
                    .withThrowableThat()
                    .withMessageContainingAll("its database does not respond", "Nothing was done");
        });
    }

    @Test
    void workThatIsSlowOnEveryNodeIsNoFault() {
        forEachSeed(20, world -> {
            long term = leader(world).status().term();
            boolean isMigration = world.random.nextBoolean();
            int ticks = (1 + world.random.nextInt(isMigration ? 12 : 4)) * SECOND;
            for (SimulationNode node : world.nodes()) {
                (isMigration ? node.databaseDisk : node.logDisk).slowDown(ticks + world.random.nextInt(ticks));
            }

            for (int second = 0; second < 30; second++) {
                write(world, leader(world), 60 * SECOND);
                world.runFor(SECOND);
                assertAllAreReady(world);
            }

            assertThat(leader(world).status().term()).isEqualTo(term);
        });
    }

    @Test
    void aQuickEntryThatOneNodeAppliesInTheBatchOfAMigrationIsNotLate() {
        forEachSeed(10, world -> {
            long term = leader(world).status().term();
            SimulationNode batching = world.anyNode();
            world.runFor(SECOND);
            batching.databaseDisk.slowDown(SimulationWorker.FOR_EVER);
            write(world, leader(world), 60 * SECOND);
            world.runFor(SECOND / 2);
            others(world, batching).forEach(node -> node.databaseDisk.slowDown(15 * SECOND));
            CompletableFuture<String> migration = write(world, leader(world), 60 * SECOND);
            world.runFor(SECOND / 2);
            batching.databaseDisk.heal(); // it now takes both entries at once
            batching.databaseDisk.slowDown(16 * SECOND);

            for (int second = 0; second < 20; second++) {
                world.runFor(SECOND);
                assertAllAreReady(world);
            }
            assertThat(migration).isCompleted();
            assertThat(leader(world).status().term()).isEqualTo(term);
        });
    }

    @Test
    void aLargeWriteOnLinksThatAreAllSlowIsNoFault() {
        forEachSeed(5, world -> {
            long term = leader(world).status().term();
            world.runFor(SECOND);
            world.network.slowDown(8 * SECOND);

            CompletableFuture<String> write = write(world, world.anyNode(), 60 * SECOND);
            for (int second = 0; second < 30; second++) {
                world.runFor(SECOND);
                assertAllAreReady(world);
            }

            assertThat(write).isCompleted();
            assertThat(leader(world).status().term()).isEqualTo(term);
        });
    }

    @Test
    void aPauseOfTheLeadersProcessIsNobodysFault() {
        forEachSeed(5, world -> {
            leader(world).pause(2 * SECOND);

            for (int i = 0; i < 8 * SECOND; i++) {
                SimulationNode client = world.anyNode();
                if (i % (SECOND / 2) == 0 && !client.isPaused()) {
                    write(world, client, 10 * SECOND);
                }
                world.runFor(1);
                assertThat(world.nodes())
                        .allMatch(node -> node.status().condition().fault() == Fault.NONE);
            }

            assertAllAreReady(world);
        });
    }

    @Test
    void aLeaderStaysAndExplainsTheWaitIfTheDisksOfAllOthersHang() {
        forEachSeed(5, world -> {
            SimulationNode leader = leader(world);
            others(world, leader).forEach(node -> node.logDisk.slowDown(FOR_EVER));

            write(world, leader, 60 * SECOND);
            world.runFor(10 * SECOND);

            assertThat(leader.status().role()).isEqualTo(NodeRole.LEADER);
            assertThat(leader.status().impediment()).contains("writes have been waiting", "a majority");
        });
    }

    @Test
    void slownessThatFollowsTheLeadershipMovesItToEachNodeAtMostOnce() {
        forEachSeed(3, world -> {
            long term = leader(world).status().term();

            for (int second = 0; second < 100; second++) {
                for (SimulationNode node : world.nodes()) {
                    if (node.status().role() == NodeRole.LEADER) {
                        node.logDisk.slowDown(SECOND * 8 / 10);
                    } else {
                        node.logDisk.heal();
                    }
                }
                load(world, 1);
            }

            assertThat(leader(world).status().term() - term)
                    .isBetween(1L, world.nodes().size() - 1L);
            assertThat(leader(world).status().ready()).isTrue();
        });
    }

    private static void forEachSeed(int seeds, Consumer<Simulation> script) {
        for (long seed : Seeds.upTo(seeds)) {
            Simulation.scripted(seed, world -> {
                world.runFor(8 * SECOND);
                load(world, 1);
                world.runFor(world.random.nextInt(SECOND));
                script.accept(world);
            });
        }
    }

    /** Lets clients call the nodes that are ready, as behind a load balancer. */
    private static void load(Simulation world, int seconds) {
        for (int i = 0; i < 2 * seconds; i++) {
            List<SimulationNode> ready =
                    world.nodes().stream().filter(node -> node.status().ready()).toList();
            if (!ready.isEmpty()) {
                write(world, ready.get(world.random.nextInt(ready.size())), 10 * SECOND);
                world.clients.act(ready.get(world.random.nextInt(ready.size())));
            }
            world.runFor(SECOND / 2);
        }
    }

    private static void assertWritesAreFast(Simulation world, SimulationNode victim) {
        long term = leader(world).status().term();
        for (int i = 0; i < 10; i++) {
            SimulationNode node = anyOther(world, victim);
            CompletableFuture<String> write = write(world, node, 10 * SECOND);
            world.runFor(SECOND / 2);
            assertThat(write).as("a write at %s", node.status()).isCompleted();
            assertThat(node.status().ready()).isTrue();
        }
        assertThat(leader(world).status().term()).as("no further handover").isEqualTo(term);
    }

    private static void assertAllAreReady(Simulation world) {
        for (SimulationNode node : world.nodes()) {
            assertThat(node.status().ready()).as("%s is ready", node.status()).isTrue();
        }
    }

    private static CompletableFuture<String> write(Simulation world, SimulationNode node, int timeoutTicks) {
        return world.clients.write(node, "a", world.clients.nextValue(), timeoutTicks);
    }

    private static SimulationNode leader(Simulation world) {
        SimulationNode leader = world.anyOffice();
        assertThat(leader.status().role()).as("there is a leader").isEqualTo(NodeRole.LEADER);
        return leader;
    }

    private static List<SimulationNode> others(Simulation world, SimulationNode node) {
        List<SimulationNode> others = new ArrayList<>(world.nodes());
        others.remove(node);
        return others;
    }

    private static SimulationNode anyOther(Simulation world, SimulationNode node) {
        return others(world, node).get(world.random.nextInt(world.nodes().size() - 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withABareMajorityUpAHungDiskEndsTheLeadershipUntilItRecovers(boolean ofLeader) {
        forEachSeed(3, world -> {
            SimulationNode leader = leader(world);
            List<SimulationNode> others = others(world, leader);
            others.subList(0, others.size() / 2).forEach(node -> node.crash(false));
            List<SimulationNode> up = new ArrayList<>(others.subList(others.size() / 2, others.size()));
            SimulationNode hung = ofLeader ? leader : up.get(0);
            up.add(leader);
            hung.logDisk.slowDown(FOR_EVER);

            write(world, leader, 60 * SECOND);
            world.runFor(25 * SECOND);

            assertThat(hung.status().condition().fault()).isEqualTo(Fault.LOG_STALLED);
            assertThat(up)
                    .noneMatch(node -> node.status().ready() || node.status().leaderId() != null);

            hung.logDisk.heal();
            world.runFor(20 * SECOND);

            assertThat(up).allMatch(node -> node.status().ready());
        });
    }
}
