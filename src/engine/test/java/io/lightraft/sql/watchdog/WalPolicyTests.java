package io.lightraft.sql.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.connection.WalRestart.Outcome;
import io.lightraft.sql.watchdog.OpenSnapshot.Kind;
import io.lightraft.sql.watchdog.WalPolicy.Phase;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalPolicyTests {

    private static final long TICK = 50;

    private final WalPolicy policy = new WalPolicy();
    private final List<OpenSnapshot> open = new ArrayList<>();

    private OpenSnapshot begin(Kind kind) {
        OpenSnapshot snapshot = new OpenSnapshot(kind, kind::name);
        open.add(snapshot);
        return snapshot;
    }

    private Phase after(long millis, boolean isDue) {
        for (long passed = TICK; passed < millis; passed += TICK) {
            policy.tick(TICK, isDue, open);
        }
        return policy.tick(TICK, isDue, open);
    }

    @Test
    void nobodyWaitsOrIsNamedWhileTheLogIsShort() {
        begin(Kind.QUERY);
        assertThat(after(100_000, false)).isEqualTo(Phase.OPEN);
        assertThat(policy.overstayer()).isEmpty();
    }

    @Test
    void transactionsWaitOnlyOnceTheLongQueriesHaveEnded() {
        OpenSnapshot query = begin(Kind.QUERY);
        OpenSnapshot transaction = begin(Kind.TRANSACTION);
        after(1_000, false);
        assertThat(after(1_000, true)).isEqualTo(Phase.QUERIES_WAIT);
        open.remove(query);
        assertThat(after(TICK, true)).isEqualTo(Phase.ALL_WAIT);
        open.remove(transaction);
        begin(Kind.QUERY);
        assertThat(after(TICK, true)).isEqualTo(Phase.RESTARTING);
        policy.attempted(Outcome.RESTARTED);
        assertThat(after(TICK, false)).isEqualTo(Phase.OPEN);
    }

    @Test
    void aReaderThatDoesNotEndIsNamedAndNotWaitedFor() {
        OpenSnapshot endless = begin(Kind.TRANSACTION);
        after(1_000, false);
        assertThat(after(WalPolicy.FIRST_PATIENCE_MILLIS, true)).isEqualTo(Phase.OPEN);
        assertThat(after(3_600_000, true)).isEqualTo(Phase.OPEN);
        assertThat(policy.overstayer()).contains(endless);
        open.clear();
        assertThat(after(TICK, true)).isEqualTo(Phase.RESTARTING);
        assertThat(policy.overstayer()).isEmpty();
    }

    @Test
    void aReaderThatEndsOnceTheOthersGoOnDoesNotMakeThemWaitLonger() {
        begin(Kind.TRANSACTION);
        after(1_000, false);
        assertThat(after(WalPolicy.FIRST_PATIENCE_MILLIS - 900, true)).isEqualTo(Phase.OPEN);
        open.clear();
        begin(Kind.TRANSACTION).ageMillis = 1_000;
        assertThat(after(WalPolicy.FIRST_PATIENCE_MILLIS - 500, true)).isEqualTo(Phase.OPEN);
    }

    @ParameterizedTest
    @CsvSource({"300, 2", "3000, 1", "3000, 8", "7000, 2", "20000, 3", "55000, 2"})
    void overlappingReportsLetTheLogRestartWithinAFewOfTheirLengths(long reportMillis, int clients) {
        for (int i = 0; i < clients; i++) {
            begin(Kind.QUERY).ageMillis = 200 + reportMillis * i / clients;
        }
        long passed = 0;
        for (Phase phase = after(TICK, true); phase != Phase.RESTARTING; phase = after(TICK, true)) {
            open.removeIf(report -> report.ageMillis >= reportMillis);
            while (phase == Phase.OPEN && open.size() < clients) {
                begin(Kind.QUERY);
            }
            passed += TICK;
            assertThat(passed).isLessThan(3 * reportMillis);
        }
        assertThat(open).allMatch(report -> report.ageMillis <= WalPolicy.BRIEF_MILLIS);
    }

    @Test
    void aReaderThatIsNotWatchedGivesTheOthersPausesAndIsReportedIfItStays() {
        for (boolean isReported : List.of(false, true)) {
            for (int i = 0; i < WalPolicy.ATTEMPTS; i++) {
                assertThat(after(2 * TICK, true)).isEqualTo(Phase.RESTARTING);
                policy.attempted(Outcome.HELD_BY_READER);
            }
            assertThat(after(WalPolicy.PAUSE_MILLIS - TICK, true)).isEqualTo(Phase.OPEN);
            assertThat(policy.hasUnknownReader()).isEqualTo(isReported);
        }
        assertThat(after(TICK, true)).isEqualTo(Phase.RESTARTING);
        policy.attempted(Outcome.RESTARTED);
        assertThat(policy.hasUnknownReader()).isFalse();
    }
}
