package io.lightraft.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The log is kept for an absent member while that is cheaper than a copy of the database. */
class LogCompactionTests {

    private static final long MIB = 1 << 20;
    private static final int KEPT_ENTRIES = 10;

    private long worthACopy = 500 * MIB;
    private long appliedElsewhere = 100;
    private long applied;
    private long compacted;
    private boolean syncsOnDemand = true;
    private long durable;

    private final LogCompaction compaction = new LogCompaction(
            LogRetention.ofEntries(KEPT_ENTRIES),
            new SizedState(),
            0,
            () -> Long.MAX_VALUE,
            index -> compacted = index);

    @Test
    void itsEntriesStayUntilItHasCaughtUp() {
        applyMebibytesUpTo(400);
        assertThat(compacted).isBetween(80L, 100L);

        appliedElsewhere = 420;
        applyMebibytesUpTo(420);
        assertThat(compacted).isGreaterThan(390);
    }

    @Test
    void theyGoOnceACopyIsCheaper() {
        applyMebibytesUpTo(1000);
        assertThat(compacted).isBetween(480L, 500L);
    }

    @Test
    void aSmallDatabaseKeepsNoMoreThanUsual() {
        worthACopy = 0;
        applyMebibytesUpTo(400);
        assertThat(compacted).isGreaterThan(370);
    }

    @Test
    void besideSteadyReadsItDropsWhatIsOnDiskAnyway() {
        worthACopy = 0;
        syncsOnDemand = false;
        applyMebibytesUpTo(200);
        assertThat(compacted).isZero();

        durable = 150;
        applyMebibytesUpTo(400);
        assertThat(compacted).isEqualTo(150);
    }

    private void applyMebibytesUpTo(long index) {
        compaction.keepForAbsent(() -> appliedElsewhere);
        while (applied < index) {
            compaction.applied(++applied, MIB);
            compaction.compactIfDue();
        }
    }

    private final class SizedState implements StateFile {

        @Override
        public long bytesWorthACopy() {
            return worthACopy;
        }

        @Override
        public boolean makeDurable() {
            return syncsOnDemand;
        }

        @Override
        public long durableIndex() {
            return durable;
        }

        @Override
        public AppliedPosition copyTo(Path target) {
            throw new AssertionError("compaction makes no copy");
        }

        @Override
        public AppliedPosition inspect(Path copy) {
            throw new AssertionError("compaction makes no copy");
        }

        @Override
        public AppliedPosition replaceWith(Path copy) {
            throw new AssertionError("compaction makes no copy");
        }
    }
}
