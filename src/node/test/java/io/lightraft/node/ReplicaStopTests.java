package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.snapshot.NoSnapshots;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.storage.SimulatedFiles;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.node.transport.Transport;
import io.lightraft.node.transport.frame.Frame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica that stops, by itself or on request, leaves no caller waiting. */
class ReplicaStopTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final SimulatedFiles files = new SimulatedFiles();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final AtomicLong applied = new AtomicLong();
    private volatile long applyMillis;
    private volatile boolean endless;
    private volatile boolean applying;
    private volatile boolean interrupted;

    @Test
    void anFsyncThatFailsStopsTheNodeAndLeavesTheOutcomeOfWhatWasUnderWayUnknown() throws Exception {
        try (Replica<Long> replica = start()) {
            replica.propose(new byte[10], TIMEOUT).get(10, TimeUnit.SECONDS);
            files.failSyncs();
            CompletableFuture<Long> write = replica.propose(new byte[10], TIMEOUT);
            CompletableFuture<Long> read = replica.readIndex(TIMEOUT);
            assertThatThrownBy(() -> write.get(5, TimeUnit.SECONDS))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(ReplicaException.OutcomeUnknown.class);
            read.handle((index, failure) -> null).get(5, TimeUnit.SECONDS);
            await().until(() -> !failures.isEmpty());
            assertThatThrownBy(() -> replica.propose(new byte[10], TIMEOUT).get(5, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(ReplicaException.Stopped.class);
            assertThat(replica.status().role()).isEqualTo(NodeRole.STOPPED);
            assertThat(replica.status().failure()).isNotNull();
        }
        assertThat(failures).hasSize(1);
    }

    @Tag("timing")
    @Test
    void closingDoesNotWaitForABacklogOfCommittedEntries() throws Exception {
        try (Replica<Long> replica = start()) {
            List<CompletableFuture<Long>> writes = new ArrayList<>();
            for (int i = 0; i < 3000; i++) {
                writes.add(replica.propose(new byte[10], TIMEOUT));
            }
            for (CompletableFuture<Long> write : writes) {
                write.get(10, TimeUnit.SECONDS);
            }
        }
        applied.set(0);
        applyMillis = 300;
        Replica<Long> replica = start();
        await().until(() -> applied.get() > 0);
        long begun = System.nanoTime();
        replica.close();
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(2));
        assertThat(applied).as("applied before the close returned").hasValueLessThan(3000);
        assertThat(failures).isEmpty();
    }

    @Tag("timing")
    @Test
    void closingGivesUpWhatTakesForEverToApply() throws Exception {
        Replica<Long> replica = start();
        replica.propose(new byte[10], TIMEOUT).get(10, TimeUnit.SECONDS);
        endless = true;
        replica.propose(new byte[10], TIMEOUT);
        await().until(() -> applying);
        long begun = System.nanoTime();
        replica.close();
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(5));
        assertThat(failures).isEmpty();

        endless = false;
        applied.set(0);
        try (Replica<Long> again = start()) {
            again.readIndex(TIMEOUT).get(10, TimeUnit.SECONDS);
            assertThat(applied)
                    .as("both leaders' first entries, and both writes")
                    .hasValue(4);
        }
    }

    private Replica<Long> start() {
        DurableLog log = DurableLog.open(
                files,
                new LogIdentity("stop", "0"),
                DurableLogOptions.DEFAULTS.withSegmentBytes(1 << 20),
                Runnable::run);
        Begun.log(log);
        ReplicaConfig config =
                ReplicaConfig.of(NodeId.of(0), List.of(new Member(NodeId.of(0), "", "", "")), 20, 100, 20_000);
        Replica<Long> replica = new Replica<>(
                config,
                UUID.randomUUID(),
                new ReplicaParts<>(
                        new SlowStateMachine(),
                        new Quarantine(null, reason -> {}),
                        log,
                        new NoNetwork(),
                        NoSnapshots.with(log, 0)),
                failures::add);
        replica.start();
        return replica;
    }

    private final class SlowStateMachine implements StateMachine<Long> {
        @Override
        public AppliedPosition applied() {
            return Begun.voters(1);
        }

        @Override
        public void bootstrap(AppliedPosition beginning) {}

        @Override
        public List<Long> apply(List<CommittedEntry> batch) {
            await().pollDelay(Duration.ofMillis(applyMillis)).until(() -> true);
            if (endless) {
                applying = true;
                await().forever().until(() -> interrupted);
                throw new IllegalStateException("interrupted");
            }
            applied.addAndGet(batch.size());
            return batch.stream().map(CommittedEntry::index).toList();
        }

        @Override
        public void interrupt() {
            interrupted = true;
        }
    }

    private static final class NoNetwork implements Transport {
        @Override
        public void send(long to, Frame frame) {}

        @Override
        public void close() {}
    }
}
