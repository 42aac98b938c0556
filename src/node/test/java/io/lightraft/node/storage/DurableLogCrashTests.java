package io.lightraft.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.lightraft.Seeds;
import io.lightraft.node.storage.LogFixture.Content;
import io.lightraft.node.storage.segment.LogPoint;
import io.lightraft.node.storage.segment.StorageException;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.SnapshotMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Simulates a power loss at any moment, on a file system that loses what was not synced. */
class DurableLogCrashTests {

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("io.lightraft.node.storage");

    @BeforeAll
    static void silenceThousandsOfTornTails() {
        LOGGER.setLevel(Level.OFF);
    }

    @AfterAll
    static void speakAgain() {
        LOGGER.setLevel(null);
    }

    @Test
    void aBatchIsThereWholeOrNotAtAllAndASyncedOneAlwaysIs() {
        for (long seed : Seeds.upTo(1500)) {
            try {
                new Life(seed).live(6);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    /** Takes one node's disk through several crashes, and compares it with a model. */
    private static final class Life {
        private final Random random;
        private final SimulatedFiles files = new SimulatedFiles();
        private Content synced = Content.EMPTY;
        private Content pending = Content.EMPTY;

        Life(long seed) {
            random = new Random(seed);
        }

        void live(int lives) {
            for (int life = 0; life < lives; life++) {
                files.failAfter(random.nextInt(random.nextBoolean() ? 20 : 300), "the power is gone");
                try {
                    DurableLog log = LogFixture.open(files, options());
                    assertIsSyncedOrPending(LogFixture.contentOf(log));
                    while (true) {
                        change(log);
                    }
                } catch (StorageException.Failed e) {
                    assertThat(e).hasMessageContaining("the power is gone");
                }
                if (random.nextInt(4) == 0) {
                    files.heal(); // Only the process was killed: nothing written is lost.
                } else {
                    files.crash(random);
                }
                DurableLog log = LogFixture.open(files, options());
                assertIsSyncedOrPending(LogFixture.contentOf(log));
                log.close();
                if (random.nextBoolean()) {
                    // A second power loss must not take back what the log showed after the restart.
                    files.crash(random);
                }
            }
        }

        private DurableLogOptions options() {
            return new DurableLogOptions(8192, random.nextInt(4000), 1 + random.nextInt(1000), 64 << 20);
        }

        private void assertIsSyncedOrPending(Content found) {
            assertThat(found).isIn(synced, pending);
            synced = found;
            pending = found;
        }

        private void change(DurableLog log) {
            switch (random.nextInt(12)) {
                case 0, 1, 2, 3, 4, 5 -> append(log);
                case 6 -> {
                    if (!pending.entries().isEmpty()) {
                        long index = pending.compacted().index()
                                + 1
                                + random.nextInt(pending.entries().size());
                        pending = pending.compact(index);
                        log.compactTo(index);
                    }
                }
                case 7 -> {
                    if (random.nextInt(5) == 0) {
                        LogPoint point = new LogPoint(pending.lastIndex() + 1 + random.nextInt(9), 7);
                        pending = pending.restart(point);
                        HardState state = pending.hardState();
                        if (state.term() < point.term()) {
                            HardState raised = new HardState(point.term(), 0, state.commit());
                            pending = new Content(raised, pending.compacted(), pending.entries());
                        }
                        log.installSnapshot(new SnapshotMetadata(ConfState.EMPTY, point.index(), point.term()));
                    }
                }
                default -> {
                    log.sync();
                    synced = pending;
                    assertThat(log.lastIndex()).isEqualTo(synced.lastIndex());
                }
            }
        }

        private void append(DurableLog log) {
            HardState state = random.nextBoolean()
                    ? HardState.EMPTY
                    : new HardState(1 + random.nextInt(9), random.nextInt(3), random.nextInt(100));
            long room = pending.entries().size();
            long first = pending.lastIndex() + 1;
            if (random.nextInt(4) == 0) {
                first -= Math.min(room, random.nextInt(6));
            }
            List<Entry> entries = new ArrayList<>();
            long term = 1L + random.nextInt(9);
            int maxBytes = random.nextInt(50) == 0 ? 20_000 : 300;
            for (int count = random.nextInt(6); count > 0; count--) {
                byte[] data = new byte[random.nextInt(maxBytes)];
                random.nextBytes(data);
                EntryType type = EntryType.values()[random.nextInt(3)];
                entries.add(new Entry(term, first + entries.size(), type, data));
            }
            pending = pending.with(state).append(entries);
            log.append(state, entries);
        }
    }

    @Test
    void aBatchInPartsHasItsTermFirstAndItsCommitIndexLast() {
        HardState before = new HardState(1, 1, 1);
        HardState after = new HardState(2, 3, 9);
        List<Entry> entries = LogFixture.entries(2, 2, 9, 200);
        boolean done = false;
        for (int steps = 0; !done; steps++) {
            SimulatedFiles files = new SimulatedFiles();
            DurableLog log = LogFixture.open(files, new DurableLogOptions(8192, 4000, 1000, 500));
            log.append(before, LogFixture.entries(1, 1, 9));
            log.sync();
            files.failAfter(steps, "the power is gone");
            try {
                log.append(after, entries);
                log.sync();
                done = true;
            } catch (StorageException.Failed e) {
                assertThat(e).hasMessageContaining("the power is gone");
            }
            files.crash(new Random(steps));
            Content found = LogFixture.contentOf(LogFixture.open(files));
            if (done || found.hardState().equals(after)) {
                assertThat(found.hardState()).isEqualTo(after);
                assertThat(found.entries()).endsWith(entries.toArray(Entry[]::new));
            } else if (found.entries().contains(entries.get(0))) {
                assertThat(found.hardState()).isEqualTo(new HardState(2, 3, 1));
            }
        }
    }

    @Test
    void aFailedFsyncIsNeverRetriedAndTheLogIsDead() {
        SimulatedFiles files = new SimulatedFiles();
        DurableLog log = LogFixture.open(files);
        log.append(new HardState(1, 1, 0), LogFixture.entries(1, 1, 3));
        log.sync();
        files.failSyncs();
        log.append(HardState.EMPTY, LogFixture.entries(1, 4, 4));
        assertThatThrownBy(log::sync)
                .isInstanceOf(StorageException.Failed.class)
                .hasMessage("can't write the log in sim/: Input/output error");
        files.heal();
        assertThatThrownBy(log::sync).isInstanceOf(StorageException.Failed.class);
        assertThatThrownBy(() -> log.append(HardState.EMPTY, LogFixture.entries(1, 5, 5)))
                .isInstanceOf(StorageException.Failed.class);
        assertThat(log.term(3)).isEqualTo(1);
    }

    // After a failed fsync the kernel may mark the pages clean. A start that reads them from the page cache must write
    // them again.
    @Test
    void whatAStartHasReadFromThePageCacheIsMadeDurableAtOnce() {
        SimulatedFiles files = new SimulatedFiles();
        DurableLog log = LogFixture.open(files);
        log.append(new HardState(1, 1, 0), LogFixture.entries(1, 1, 1));
        files.failSyncs();
        assertThatThrownBy(log::sync).isInstanceOf(StorageException.Failed.class);
        files.heal();
        assertThat(LogFixture.open(files).lastIndex()).isEqualTo(1);
        for (long seed : Seeds.exactly(20)) {
            files.crash(new Random(seed));
            assertThat(LogFixture.open(files).lastIndex()).isEqualTo(1);
        }
    }

    @Test
    void aFullDiskStopsTheLogAndLosesNothingThatWasAcknowledged() {
        SimulatedFiles files = new SimulatedFiles();
        DurableLog log = LogFixture.open(files);
        files.setFreeBytes(0);
        long acknowledged = 0;
        try {
            while (true) {
                log.append(HardState.EMPTY, LogFixture.entries(1, acknowledged + 1, acknowledged + 1, 200));
                log.sync();
                acknowledged++;
            }
        } catch (StorageException.Failed e) {
            assertThat(e).hasMessageContainingAll("sim/: No space left on device", "free some disk space");
        }
        assertThat(acknowledged).isGreaterThan(10);
        // The log also opens while the disk is still full.
        DurableLog full = LogFixture.open(files);
        assertThat(full.lastIndex()).isEqualTo(acknowledged);
        full.close();
        files.heal();
        DurableLog roomy = LogFixture.open(files);
        roomy.append(HardState.EMPTY, LogFixture.entries(1, acknowledged + 1, acknowledged + 1, 200));
        roomy.sync();
        assertThat(roomy.lastIndex()).isEqualTo(acknowledged + 1);
    }
}
