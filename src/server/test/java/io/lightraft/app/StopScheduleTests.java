package io.lightraft.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.app.StopSchedule.Step;
import io.lightraft.app.config.RaftTimings;
import io.lightraft.sql.transaction.TransactionDrain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StopScheduleTests {

    private final AtomicLong nanos = new AtomicLong();
    private final StopSchedule schedule = new StopSchedule(nanos::get);

    @Test
    void theLongestDrainLeavesTimeForTheTransferAndAnElection() {
        Duration elections = Duration.ofMillis(2L * RaftTimings.DEFAULT.electionTimeoutMs());

        assertThat(schedule.timeFor(Step.HANDOVER)).isGreaterThan(TransactionDrain.LIMIT.plus(elections));
    }

    @Test
    void ifEachStepTakesAllItsTimeTheLaterOnesStillRunWithinTheLimit() {
        for (Step step : Step.values()) {
            Duration time = schedule.timeFor(step);
            assertThat(time).as("%s", step).isPositive();
            nanos.addAndGet(time.toNanos());
        }

        assertThat(Duration.ofNanos(nanos.get())).isLessThan(StopSchedule.LIMIT);
    }

    @Test
    void aTransactionThatBeginsAtTheEndOfTheLongestDrainGetsItsWholeTime() {
        nanos.addAndGet(TransactionDrain.LIMIT.toNanos());

        assertThat(schedule.timeFor(Step.TRANSACTIONS)).isEqualTo(TransactionDrain.GRACE);
    }

    @Test
    void nothingIsWaitedForAfterTheLimit() {
        nanos.addAndGet(StopSchedule.LIMIT.toNanos());

        assertThat(Step.values()).allMatch(step -> schedule.timeFor(step).isZero());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lightraft@.service",
                "Dockerfile",
                "compose/compose.yaml",
                "kubernetes/lightraft.yaml",
                "kubernetes/application.yaml",
                "helm/lightraft/templates/statefulset.yaml"
            })
    void noSupervisorKillsANodeBeforeTheLimit(String file) throws IOException {
        String text = Files.readString(Path.of("src/cli/main/dist", file));

        long granted = seconds("(?:TimeoutStopSec|stop-timeout|stop_grace_period|terminationGracePeriodSeconds)", text);

        assertThat(Duration.ofSeconds(granted - seconds("\\[sleep,", text))).isGreaterThan(StopSchedule.LIMIT);
    }

    /** Returns the number after a key, or 0 if the key is missing. */
    private static long seconds(String key, String text) {
        return Pattern.compile(key + "[=: \"]+(\\d+)")
                .matcher(text)
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .findFirst()
                .orElse(0);
    }
}
