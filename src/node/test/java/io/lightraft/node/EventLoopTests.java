package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.state.LeaseSettings;
import io.lightraft.node.api.state.RulesVersions;
import io.lightraft.node.api.state.StateHashes;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every posted event is either run or refused, no matter when the loop ends. */
@Timeout(60)
class EventLoopTests {

    private final AtomicLong millis = new AtomicLong();
    /** Run once each, just after the loop has read the clock. */
    private final Queue<Runnable> afterReadingClock = new ConcurrentLinkedQueue<>();

    private final EventLoop loop = new EventLoop(10, this::readClock, () -> "stopped");
    private ReplicaCore<String> core;
    private final List<String> seen = new ArrayList<>();

    @BeforeEach
    void driveAnIdleCore() {
        ReplicaConfig config =
                ReplicaConfig.of(NodeId.of(0), List.of(new Member(NodeId.of(0), "", "", "")), 100, 1000, 20_000);
        core = new ReplicaCore<>(
                config,
                new UUID(0, 1),
                SimulatedLog.begun(),
                Begun.voters(1),
                RulesVersions.FIRST,
                LeaseSettings.NEVER,
                StateHashes.NONE,
                new Quarantine(null, reason -> {}),
                0,
                new NoEffects(),
                RaftListener.NONE,
                () -> 0);
        loop.drive(core);
    }

    private long readClock() {
        long read = millis.get();
        Optional.ofNullable(afterReadingClock.poll()).ifPresent(Runnable::run);
        return read;
    }

    @Test
    void anEventSeesATimeThatWasReadAfterItArrived() {
        afterReadingClock.add(() -> {
            millis.set(60_000); // the process was paused
            loop.stop(() -> seen.add("at " + core.nowMillis()));
        });

        loop.run();

        assertThat(seen).containsExactly("at 60000");
    }

    @Test
    void whatIsQueuedBehindAStopIsRefusedAlsoWhenItWasTakenInTheSameTurn() {
        post("before");
        loop.stop(() -> seen.add("stop"));
        post("behind");
        loop.run();
        post("after");
        assertThat(seen).containsExactly("run before", "stop", "refuse behind", "refuse after");
    }

    @Test
    void anEventThatFailsIsRefusedTogetherWithThoseBehindItButNotThoseBefore() {
        post("before");
        loop.post(
                "failing",
                () -> {
                    throw new IllegalStateException("planted");
                },
                () -> seen.add("refuse failing"));
        post("behind");
        assertThatThrownBy(loop::run).hasMessage("planted");
        loop.stop(() -> seen.add("stop"));
        assertThat(seen).containsExactly("run before", "refuse failing", "refuse behind", "stop");
    }

    @Test
    void aRequestOnTheCallersThreadIsAnsweredUntilTheLoopEndsAndThenRefused() {
        CompletableFuture<Void> running = start();
        CompletableFuture<String> before = loop.runOrAsk("before", answer -> answer.complete("answered"));
        loop.stop(() -> {});
        running.join();

        CompletableFuture<String> after = loop.runOrAsk("after", answer -> answer.complete("answered"));

        assertThat(before).isCompletedWithValue("answered");
        assertThatThrownBy(after::join).hasCauseInstanceOf(ReplicaException.Stopped.class);
    }

    @Test
    void anEventForALoopThatHasNotStartedWaitsForIt() {
        loop.runOrPost("early", () -> seen.add("run early"));
        assertThat(seen).isEmpty();

        loop.stop(() -> {});
        loop.run();

        assertThat(seen).containsExactly("run early");
    }

    @Test
    void eventsOfManyThreadsRunOneAtATimeAndInTheOrderOfEachThread() {
        CompletableFuture<Void> running = start();
        List<Integer> run = new ArrayList<>();
        int each = 5_000;

        IntStream.range(0, 4)
                .mapToObj(sender -> inThread(() -> {
                    for (int i = 0; i < each; i++) {
                        int number = sender * each + i;
                        loop.runOrPost("count", () -> run.add(number));
                    }
                }))
                .toList()
                .forEach(CompletableFuture::join);
        loop.stop(() -> {});
        running.join();

        assertThat(run).hasSize(4 * each).doesNotHaveDuplicates();
        assertThat(run.stream()
                        .collect(Collectors.groupingBy(number -> number / each))
                        .values())
                .allSatisfy(ofOneSender -> assertThat(ofOneSender).isSorted());
    }

    @Test
    void aFailureOnTheCallersThreadEndsTheLoopAndNotTheCaller() {
        CompletableFuture<Void> running = start();
        Thread caller = Thread.currentThread();

        while (!running.isDone()) { // until a call finds the loop idle
            loop.runOrPost("failing", () -> {
                if (Thread.currentThread().equals(caller)) {
                    throw new IllegalStateException("planted");
                }
            });
            loop.answer("nothing", () -> true, false);
        }
        post("after");

        assertThatThrownBy(running::join).hasRootCauseMessage("planted");
        assertThat(seen).containsExactly("refuse after");
    }

    private CompletableFuture<Void> start() {
        return inThread(loop);
    }

    private static CompletableFuture<Void> inThread(Runnable work) {
        return CompletableFuture.runAsync(work, task -> new Thread(task).start());
    }

    private void post(String name) {
        loop.post(name, () -> seen.add("run " + name), () -> seen.add("refuse " + name));
    }

    private static final class NoEffects implements Effects {
        @Override
        public void send(long to, Frame frame) {}

        @Override
        public void sendSnapshot(Message.InstallSnapshot message) {}

        @Override
        public void store(Message.StorageAppend append) {}

        @Override
        public void apply(Message.StorageApply committed) {}
    }
}
