package io.lightraft.jdbc.hrana;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.hrana.TimeoutPolicy.Report;
import io.lightraft.jdbc.hrana.TimeoutPolicy.Verdict;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TimeoutPolicyTests {

    private static final int HOUR = 3_600_000;
    private static final IntPredicate ALWAYS = millis -> true;
    private static final IntPredicate NEVER = millis -> false;

    /** Returns the verdict and its time, given what the node says each second and when another node is ready. */
    private static String outcome(IntFunction<@Nullable Report> heartbeats, IntPredicate anotherIsReady) {
        TimeoutPolicy policy = new TimeoutPolicy();
        for (int millis = Ticker.TICK_MILLIS; millis < HOUR; millis += Ticker.TICK_MILLIS) {
            Report report = millis % 1_000 == 0 ? heartbeats.apply(millis) : null;
            if (report != null) {
                policy.heard(report);
            }
            boolean ready = anotherIsReady.test(millis);
            Verdict verdict = policy.tick(() -> ready);
            if (verdict != Verdict.WAIT) {
                return verdict + " at " + millis;
            }
        }
        return "waits";
    }

    @Test
    void waitsAsLongAsTheNodeWorks() {
        assertThat(outcome(millis -> Report.WORKING, ALWAYS)).isEqualTo("waits");
    }

    @Test
    void leavesASilentNodeSoonerIfAnotherIsReady() {
        assertThat(outcome(millis -> null, ALWAYS)).isEqualTo("SILENT at 3250");
        assertThat(outcome(millis -> null, NEVER)).isEqualTo("SILENT at 12000");
    }

    @Test
    void leavesAStalledNodeOnlyIfAnotherIsReady() {
        assertThat(outcome(millis -> Report.STALLED, millis -> millis > 20_000)).isEqualTo("STALLED at 22000");
    }

    @Test
    void staysWithANodeThatRecoversTogetherWithTheOthers() {
        assertThat(outcome(millis -> millis <= 8_000 ? Report.STALLED : Report.WORKING, millis -> millis > 7_500))
                .isEqualTo("waits");
    }

    @Test
    void givesAProxyTimeToPassOnARequestThatNoNodeHas() {
        assertThat(outcome(millis -> Report.MISSING, ALWAYS)).isEqualTo("SILENT at 12000");
    }
}
