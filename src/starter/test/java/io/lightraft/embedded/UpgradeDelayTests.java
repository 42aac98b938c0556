package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.UpgradePolicy.Support;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The cluster has rules 10, and its leaders know rules 11. */
class UpgradeDelayTests {

    private static final Duration WEEK = Duration.ofDays(7);
    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    private final Map<String, String> registry = new HashMap<>();
    private final UpgradeDelay week = delay(WEEK);
    private Instant now = START;

    private UpgradeDelay delay(Duration delay) {
        return new UpgradeDelay(
                delay,
                () -> registry,
                (name, value, timeout) -> registry.compute(name, (key, old) -> value),
                Runnable::run,
                () -> now);
    }

    /** Asks twice, as a leader would within a second. */
    private boolean allowsOnDay(int day, Support support) {
        now = START.plus(Duration.ofDays(day));
        boolean atFirst = week.allows(support);
        return week.allows(support) || atFirst;
    }

    private static Support byAll(long term, long previousTerm) {
        return new Support(10, 11, true, term, previousTerm, true);
    }

    @Test
    void restartsAndFailedElectionsDoNotProlongTheWait() {
        assertThat(allowsOnDay(0, byAll(3, 2))).isFalse();
        assertThat(allowsOnDay(2, new Support(10, 11, /* isComplete= */ false, 4, 3, true)))
                .isFalse();
        assertThat(allowsOnDay(6, byAll(9, 4))).isFalse();
        assertThat(week.endOfWait(11)).contains(START.plus(WEEK));

        assertThat(allowsOnDay(8, byAll(10, 9))).isTrue();
    }

    @Test
    void theWaitBeginsAgainAfterAnOlderReleaseHasLed() {
        allowsOnDay(0, byAll(3, 2));

        assertThat(allowsOnDay(8, byAll(5, 4))).isFalse();

        assertThat(allowsOnDay(14, byAll(5, 4))).isFalse();
        assertThat(allowsOnDay(16, byAll(5, 4))).isTrue();
    }

    @Test
    void theWaitBeginsAgainAfterOneFollowerWasRolledBack() {
        allowsOnDay(0, byAll(3, 2));
        allowsOnDay(1, new Support(10, 10, true, 3, 2, true));
        assertThat(week.endOfWait(11)).isEmpty();

        assertThat(allowsOnDay(8, byAll(3, 2))).isFalse();
        assertThat(allowsOnDay(16, byAll(3, 2))).isTrue();
    }

    @Test
    void theWaitDoesNotBeginWhileAMemberHasNotReported() {
        allowsOnDay(0, new Support(10, 11, /* isComplete= */ false, 3, 2, true));

        assertThat(week.endOfWait(11)).isEmpty();
    }

    @Test
    void aLeaderThatLacksEntriesDecidesNothing() {
        allowsOnDay(0, byAll(3, 2));

        assertThat(allowsOnDay(8, new Support(10, 11, true, 5, 4, /* isCaughtUp= */ false)))
                .isFalse();

        assertThat(week.endOfWait(11)).contains(START.plus(WEEK));
    }

    @Test
    void withoutADelayNothingIsRecorded() {
        assertThat(delay(Duration.ZERO).allows(byAll(3, 2))).isTrue();
        assertThat(registry).isEmpty();
    }
}
