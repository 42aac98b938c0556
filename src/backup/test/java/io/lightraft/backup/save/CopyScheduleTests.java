package io.lightraft.backup.save;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.save.CopySchedule.NewestCopy;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CopyScheduleTests {

    private static final Instant NOW = Instant.parse("2026-12-22T12:00:00Z");
    private static final BackupOrigin HERE = new BackupOrigin("test", "a", "2.0", "3.55");

    private final CopySchedule schedule = new CopySchedule();

    @BeforeEach
    void oneIsThere() {
        schedule.resetForBranch(new NewestCopy(100, NOW, HERE), NOW);
    }

    private @Nullable String reason(Instant now, long savedIndex) {
        return reason(now, savedIndex, 0);
    }

    private @Nullable String reason(Instant now, long savedIndex, long loadIndex) {
        return schedule.reason(now, HERE, savedIndex, loadIndex, Duration.ofMillis(1));
    }

    @Test
    void aBranchWithoutACopyGetsOne() {
        assertThat(reason(NOW, 100)).isNull();
        schedule.resetForBranch(null, null);
        assertThat(reason(NOW, 100)).contains("no copy yet");
    }

    @Test
    void noRestoreHasToRunTheLogForLongerThanTenMinutes() {
        assertThat(reason(NOW, 100 + 600_000)).isNull();
        assertThat(reason(NOW, 100 + 600_001)).contains("10 minutes");
    }

    @Test
    void aWeekWithWritesIsEnough() {
        Instant later = NOW.plus(Duration.ofDays(7)).plusSeconds(1);
        assertThat(reason(later, 100)).isNull();
        assertThat(reason(later, 101)).contains("7 days");
    }

    @Test
    void aLoadAnotherReleaseAndAnOperatorWantOneAtOnce() {
        assertThat(reason(NOW, 101, 100)).isNull();
        assertThat(reason(NOW, 101, 101)).contains("loaded");
        schedule.resetForBranch(new NewestCopy(100, NOW, new BackupOrigin("test", "a", "2.0", "3.54")), NOW);
        assertThat(reason(NOW, 100)).contains("release has changed");
        schedule.recordCopy(new NewestCopy(100, NOW, HERE));
        schedule.ask();
        assertThat(reason(NOW, 100)).contains("requested");
        schedule.copyOrdered();
        schedule.recordCopy(new NewestCopy(100, NOW, HERE));
        assertThat(reason(NOW, 100)).isNull();
    }

    @Test
    void aCopyThatWasAlreadyUnderWayDoesNotAnswerARequest() {
        schedule.copyOrdered();
        schedule.ask();
        schedule.recordCopy(new NewestCopy(101, NOW, HERE));
        assertThat(reason(NOW, 102)).contains("requested");

        schedule.copyOrdered();
        schedule.recordCopy(new NewestCopy(102, NOW, HERE));
        assertThat(reason(NOW, 102)).isNull();
    }

    @Test
    void whatFailsIsTriedAgainWithGrowingPauses() {
        schedule.resetForBranch(null, null);
        schedule.failed(NOW);
        assertThat(reason(NOW.plusSeconds(59), 100)).isNull();
        assertThat(reason(NOW.plusSeconds(60), 100)).isNotNull();
        schedule.failed(NOW);
        assertThat(reason(NOW.plusSeconds(119), 100)).isNull();
        for (int i = 0; i < 20; i++) {
            schedule.failed(NOW);
        }
        assertThat(reason(NOW.plusSeconds(3600), 100)).isNotNull();
    }

    @Test
    void aProofThatFailedIsTriedAgainBeforeTheNextCopy() {
        assertThat(schedule.wantsProof(NOW.plus(Duration.ofDays(1)))).isFalse();
        schedule.recordCopy(new NewestCopy(200, NOW, HERE));
        assertThat(schedule.notProven(NOW)).isEqualTo(NOW.plus(Duration.ofMinutes(10)));
        assertThat(schedule.wantsProof(NOW.plus(Duration.ofMinutes(9)))).isFalse();
        assertThat(schedule.wantsProof(NOW.plus(Duration.ofMinutes(10)))).isTrue();
        assertThat(schedule.notProven(NOW)).isEqualTo(NOW.plus(Duration.ofMinutes(20)));
        schedule.proven(NOW);
        assertThat(schedule.wantsProof(NOW.plus(Duration.ofDays(6)))).isFalse();
        assertThat(schedule.wantsProof(NOW.plus(Duration.ofDays(7))))
                .as("also where nothing is written")
                .isTrue();
    }

    @Test
    void theNextLeaderProvesWhatIsNot() {
        schedule.resetForBranch(new NewestCopy(100, NOW, HERE), null);
        assertThat(schedule.wantsProof(NOW)).isTrue();
    }
}
