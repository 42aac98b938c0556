package io.lightraft.node.transport.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpSnapshotSenderTests {

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 8, 9, 20, 1 << 20})
    void aGibibyteTakesEightSecondsHoweverLargeTheFileIs(long gibibytes) {
        assertThat(HttpSnapshotSender.leastTimeFor(gibibytes << 30)).isEqualTo(Duration.ofSeconds(8 * gibibytes));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 10, 100})
    void theReceiverGetsOverAMinutePerGibibyteToCheckTheFile(long gibibytes) {
        assertThat(HttpSnapshotSender.timeToCheck(gibibytes << 30)).isGreaterThan(Duration.ofMinutes(gibibytes));
    }
}
