package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.cluster.Ports;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Fault;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A start gives up only on a node that gets nowhere. */
class StartPatienceTests {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final AtomicLong nanos = new AtomicLong();
    private final StartPatience patience = new StartPatience(TIMEOUT, 0, nanos::get);

    private boolean isOverAfter(Duration time, boolean hasLeader, Fault fault, long applied) {
        nanos.addAndGet(time.toNanos());
        patience.observe(new ReplicaStatus(
                NodeId.of(2),
                NodeRole.FOLLOWER,
                1,
                hasLeader ? NodeId.of(0) : null,
                1_000,
                applied,
                1_000,
                1,
                0,
                false,
                null,
                null,
                null,
                ReplicaStatus.Counts.NONE,
                List.of(),
                new ReplicaStatus.Condition(fault, Map.of(), 0, hasLeader),
                null));
        return patience.isOver();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            it applies many entries         | true  | APPLY_SLOW      | 1 | false
            it applies one long migration   | true  | APPLY_STALLED   | 0 | false
            it waits for a snapshot         | true  | RECEIVE_STALLED | 0 | false
            it replays its own log          | false | NONE            | 1 | false
            it has no leader                | false | NONE            | 0 | true
            its disk is full                | true  | BLOCKED         | 0 | true
            its disk hangs                  | true  | LOG_STALLED     | 0 | true
            """)
    void theTimeoutCountsOnlyTheTimeWithoutProgress(
            String situation, boolean hasLeader, Fault fault, int step, boolean givesUp) {
        assertThat(isOverAfter(TIMEOUT, hasLeader, fault, step)).isFalse();

        assertThat(isOverAfter(TIMEOUT, hasLeader, fault, 2L * step)).isEqualTo(givesUp);
    }

    @Test
    void theTimeoutBeginsWhenTheProgressEnds() {
        assertThat(isOverAfter(Duration.ofHours(1), true, Fault.APPLY_SLOW, 5)).isFalse();

        assertThat(isOverAfter(TIMEOUT, false, Fault.NONE, 5)).isFalse();
        assertThat(isOverAfter(Duration.ofSeconds(1), false, Fault.NONE, 5)).isTrue();
    }

    @Tag("thorough")
    @Test
    void anInstanceWithoutALeaderGivesUpAndNamesTheProperty(@TempDir Path directory) {
        String nodes = Ports.free(3).stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        LightraftProperties properties = BoundProperties.of(Map.of(
                "lightraft.directory",
                directory.toString(),
                "lightraft.nodes",
                nodes,
                "lightraft.node",
                "0",
                "lightraft.start-timeout",
                "1s"));

        try (EmbeddedNode node = new EmbeddedNode(properties, failure -> {})) {
            assertThatThrownBy(node::start)
                    .hasMessageContainingAll("not available after 1 s", "lightraft.start-timeout");
        }
    }

    @Test
    void noStartTakesLongerThanADay() {
        assertThat(isOverAfter(Duration.ofHours(25), true, Fault.APPLY_SLOW, 5)).isTrue();
    }
}
