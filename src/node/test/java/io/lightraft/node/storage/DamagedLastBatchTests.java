package io.lightraft.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.lightraft.node.storage.segment.FrameHeader;
import io.lightraft.node.storage.segment.FrameItems;
import io.lightraft.node.storage.segment.Receipts;
import io.lightraft.node.storage.segment.Segment;
import io.lightraft.node.storage.segment.SegmentHeader;
import io.lightraft.node.storage.segment.StorageException;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.log.LogEnd;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A last batch that was damaged after its fsync is cut off, but the log remembers what was promised with it. */
class DamagedLastBatchTests {
    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("io.lightraft.node.storage");
    private static final String SEGMENT = Segment.nameOf(1);
    private static final int DATA_BYTES = 10;
    private static final int BATCH_BYTES =
            FrameHeader.BYTES + FrameItems.HARD_STATE_BYTES + FrameItems.ENTRY_HEAD_BYTES + DATA_BYTES;
    private static final int SECOND_BATCH = SegmentHeader.BYTES + BATCH_BYTES;

    private final SimulatedFiles files = new SimulatedFiles();

    @BeforeAll
    static void silenceWarnings() {
        LOGGER.setLevel(Level.OFF);
    }

    @AfterAll
    static void restoreWarnings() {
        LOGGER.setLevel(null);
    }

    @Test
    void anyFlippedBitIsRecognizedWithOrWithoutTheReceipt() {
        writeTwoBatches();
        for (int bit = 0; bit < BATCH_BYTES * 8; bit++) {
            SimulatedFiles withReceipt = files.copy();
            byte[] bytes = files.content(SEGMENT);
            bytes[SECOND_BATCH + bit / 8] ^= (byte) (1 << bit % 8);
            withReceipt.setContent(SEGMENT, bytes);
            SimulatedFiles without = withReceipt.copy();
            without.remove(Receipts.LATEST);

            assertRemembersSecondBatch(withReceipt);
            assertRemembersSecondBatch(without);
        }
    }

    @Test
    void aBatchThatReadsAsZerosIsRecognizedByItsReceipt() {
        writeTwoBatches();
        zeroFrom(SECOND_BATCH);

        assertRemembersSecondBatch(files);
    }

    @Test
    void aTornBatchPromisedNothing() {
        write(1, 1);
        byte[] receipt = files.content(Receipts.LATEST);
        write(3, 2);
        files.setContent(Receipts.LATEST, receipt);
        zeroFrom(SECOND_BATCH + BATCH_BYTES / 2);

        DurableLog log = LogFixture.open(files);

        assertThat(log.endBeforeDamage()).isEmpty();
        assertThat(log.initialHardState().term()).isEqualTo(1);
    }

    @Test
    void aPowerCutAtAnyStepOfTheRecoveryForgetsNothing() {
        writeTwoBatches();
        files.flipBitOfLastBatch(new Random(1));
        files.remove(Receipts.LATEST);
        for (int run = 0; run < 300; run++) {
            SimulatedFiles copy = files.copy();
            copy.failAfter(run / 10, "the power is gone");
            try {
                LogFixture.open(copy);
            } catch (StorageException.Failed e) {
                assertThat(e).hasMessageContaining("the power is gone");
            }
            copy.crash(new Random(run * 7919L));

            assertRemembersSecondBatch(copy);
        }
    }

    @Test
    void theLossIsRememberedThroughMoreDamageUntilALaterLeaderHasAppended() {
        writeTwoBatches();
        files.flipBitOfLastBatch(new Random(1));
        DurableLog log = LogFixture.open(files);
        log.append(HardState.EMPTY, LogFixture.entries(1, 2, 2));
        log.sync();
        files.flipBitOfLastBatch(new Random(2));
        assertThat(LogFixture.open(files).endBeforeDamage()).contains(new LogEnd(2, 3));

        write(6, 2);

        assertThat(LogFixture.open(files).endBeforeDamage()).isEmpty();
    }

    @Test
    void aDamagedVoteIsRestored() {
        DurableLog log = LogFixture.open(files);
        log.append(new HardState(7, 3, 0), List.of());
        log.sync();
        files.flipBitOfLastBatch(new Random(1));

        assertThat(LogFixture.open(files).initialHardState()).isEqualTo(new HardState(7, 3, 0));
    }

    @Test
    void aDamagedCompactionIsRestoredAfterItsSegmentsWereDeleted() {
        DurableLog log = LogFixture.open(files);
        for (int index = 1; index <= 30; index++) {
            log.append(new HardState(1, 1, index), LogFixture.entries(1, index, index, 400));
            log.sync();
        }
        log.compactTo(25);
        log.sync();
        assertThat(files.list()).doesNotContain(SEGMENT);
        files.flipBitOfLastBatch(new Random(1));

        assertThat(LogFixture.contentOf(LogFixture.open(files)).entries())
                .isEqualTo(LogFixture.entries(1, 26, 30, 400));
    }

    @Test
    void aDamagedReceiptCostsNothing() {
        writeTwoBatches();
        files.flipInPlace(Receipts.LATEST, 10);

        DurableLog log = LogFixture.open(files);

        assertThat(log.lastIndex()).isEqualTo(2);
        assertThat(log.endBeforeDamage()).isEmpty();
    }

    private static void assertRemembersSecondBatch(SimulatedFiles damaged) {
        for (int start = 0; start < 2; start++) {
            DurableLog log = LogFixture.open(damaged);
            assertThat(log.lastIndex()).isEqualTo(1);
            assertThat(log.endBeforeDamage()).contains(new LogEnd(2, 3));
            assertThat(log.initialHardState()).isEqualTo(new HardState(4, 0, 0));
        }
    }

    private void zeroFrom(int position) {
        byte[] bytes = files.content(SEGMENT);
        Arrays.fill(bytes, position, bytes.length, (byte) 0);
        files.setContent(SEGMENT, bytes);
    }

    private void writeTwoBatches() {
        write(1, 1);
        write(3, 2);
    }

    private void write(long term, long index) {
        try (DurableLog log = LogFixture.open(files)) {
            log.append(new HardState(term, 2, index - 1), LogFixture.entries(term, index, index, DATA_BYTES));
            log.sync();
        }
    }
}
