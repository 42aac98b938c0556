package io.lightraft.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Seeds;
import io.lightraft.TestOutput;
import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.PieceName;
import io.lightraft.backup.save.SavedCluster;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.apply.DetachedState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;

@ExtendWith(TestOutput.class)
class RestoreTests {

    @TempDir
    Path directory;

    private SavedCluster cluster;
    private Path file;

    @BeforeEach
    void begin() throws IOException {
        cluster = new SavedCluster(directory);
        cluster.write("CREATE TABLE t(a INTEGER PRIMARY KEY, b)");
        file = directory.resolve("restored.sqlite");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private RestoredState restore(Target target) throws IOException {
        DatabaseCopies.delete(file);
        return new Restore(cluster.place, BackupOrigin.here("", ""), RestoreProgress.NONE).run(null, target, file);
    }

    static long[] seeds() {
        return Seeds.exactly(3);
    }

    /** A restore must be right no matter where leaders change, pieces end and copies are made. */
    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seeds")
    void anyMomentGivesWhatTheClusterHadThen(long seed) throws IOException {
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
        Branch branch = cluster.save();
        Map<Long, String> contents = new TreeMap<>();
        Map<Long, Instant> times = new TreeMap<>();
        for (int i = 0; i < 30; i++) {
            long index = cluster.write(
                    random.nextInt(4) == 0
                            ? "DELETE FROM t WHERE a % 3 = " + random.nextInt(3)
                            : "INSERT INTO t(b) VALUES(random()), (datetime())");
            contents.put(index, cluster.content());
            times.put(index, cluster.now);
            if (random.nextInt(3) == 0) {
                cluster.save();
            }
            if (random.nextInt(10) == 0) {
                cluster.copy(branch);
            }
            if (random.nextInt(10) == 0) {
                cluster.restart();
                branch = cluster.save();
            }
        }
        cluster.save();

        for (int i = 0; i < 4; i++) {
            long index = List.copyOf(contents.keySet()).get(random.nextInt(contents.size()));
            restore(Target.index(index));
            assertThat(DetachedState.contentHash(file))
                    .as("index %d, seed %d", index, seed)
                    .isEqualTo(contents.get(index));
            restore(Target.time(times.get(index).toEpochMilli()));
            assertThat(DetachedState.contentHash(file))
                    .as("time of %d, seed %d", index, seed)
                    .isEqualTo(contents.get(index));
        }
    }

    /**
     * A copy is saved before its log. If all nodes stop in between, the next leader continues from the end of the saved
     * log.
     */
    @Test
    void aCopyWhoseLogNeverCameIsInTheWayOfNothing() throws IOException {
        cluster.write("INSERT INTO t(b) VALUES('first')");
        Branch branch = cluster.save();
        long unsaved = cluster.write("INSERT INTO t(b) VALUES('unsaved')");
        String content = cluster.content();
        cluster.write("INSERT INTO t(b) VALUES('copied')");
        cluster.copy(branch);
        cluster.restart();
        cluster.now = cluster.now.minusSeconds(60); // the next leader's clock is behind
        Branch next = cluster.save();
        cluster.write("INSERT INTO t(b) VALUES('later')");

        assertThat(cluster.save().id()).isEqualTo(next.id());
        restore(Target.index(unsaved));
        assertThat(DetachedState.contentHash(file)).isEqualTo(content);
    }

    @Test
    void comparisonsOfTheNodesAreNoNews(CapturedOutput output) throws IOException {
        cluster.save();
        cluster.verify();
        cluster.saveLog();

        restore(Target.NEWEST);

        assertThat(output).doesNotContain("Skipped the content hash");
    }

    @Test
    void aCopyBehindAQuietTimeHasNothingLaterThanWhatIsAskedFor() throws IOException {
        Branch branch = cluster.save();
        long early = cluster.write("INSERT INTO t VALUES(1, 'early')");
        Instant time = cluster.now.plusSeconds(60);
        String content = cluster.content();
        cluster.now = cluster.now.plus(Duration.ofDays(20));
        cluster.write("INSERT INTO t VALUES(2, 'late')");
        cluster.save();
        cluster.copy(branch);

        assertThat(restore(Target.time(time.toEpochMilli())).index()).isEqualTo(early);
        assertThat(DetachedState.contentHash(file)).isEqualTo(content);
    }

    @Test
    void aCopyOfAClockThatWasBehindIsNoStartForAnEarlierMoment() throws IOException {
        Branch branch = cluster.save();
        cluster.write("INSERT INTO t VALUES(1, 'early')");
        Instant time = cluster.now.plusSeconds(1);
        String content = cluster.content();
        cluster.now = cluster.now.plus(Duration.ofHours(1));
        cluster.write("DELETE FROM t");
        cluster.save();
        Instant right = cluster.now;
        cluster.now = right.minus(Duration.ofDays(30));
        cluster.write("INSERT INTO t VALUES(2, 'behind')");
        cluster.save();
        cluster.copy(branch);
        cluster.now = right.plus(Duration.ofHours(1));
        cluster.write("INSERT INTO t VALUES(3, 'right again')");
        cluster.save();

        assertThat(restore(Target.time(time.toEpochMilli())).remarks())
                .singleElement()
                .asString()
                .contains("clock was set back");
        assertThat(DetachedState.contentHash(file)).isEqualTo(content);
    }

    @Test
    void aTimeBeforeTheDisksWereSetBackGivesWhatWasThereThen() throws IOException {
        cluster.save();
        cluster.write("INSERT INTO t VALUES(1, 'both')");
        Instant setBackTo = cluster.now;
        cluster.now = cluster.now.plus(Duration.ofHours(20));
        cluster.write("INSERT INTO t VALUES(2, 'lost')");
        Instant time = cluster.now.plusSeconds(1);
        cluster.now = cluster.now.plus(Duration.ofHours(1));
        cluster.write("INSERT INTO t VALUES(3, 'lost, too')");
        String content = cluster.content();
        cluster.save();
        try (SavedCluster setBack = new SavedCluster(directory.resolve("2"), "test", directory.resolve("backup"))) {
            setBack.write("CREATE TABLE t(a INTEGER PRIMARY KEY, b)");
            setBack.now = setBack.now.plus(Duration.between(setBack.now.plusMillis(10), setBackTo));
            setBack.write("INSERT INTO t VALUES(1, 'both')");
            setBack.writeNothing(2);
            Instant started = cluster.now.plus(Duration.ofHours(1));
            setBack.save();

            assertThat(restore(Target.time(time.toEpochMilli())).index()).isEqualTo(4);
            assertThat(restore(Target.NEWEST).index()).isEqualTo(5);
            assertThat(DetachedState.contentHash(file)).isEqualTo(content);

            setBack.now = started;
            setBack.write("INSERT INTO t VALUES(4, 'new')");
            setBack.save();
            RestoredState newest = restore(Target.NEWEST);
            assertThat(DetachedState.contentHash(file)).isEqualTo(setBack.content());
            assertThat(newest.remarks()).singleElement().asString().contains("Other branches");
            assertThat(restore(Target.time(time.toEpochMilli())).index()).isEqualTo(4);
        }
    }

    @Test
    void aLoadIsThereAlsoFromACopyThatWasMadeInItsMiddle() throws Exception {
        Path other = directory.resolve("other.sqlite");
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + other);
                java.sql.Statement statement = database.createStatement()) {
            statement.execute("CREATE TABLE loaded AS SELECT randomblob(100) AS x UNION ALL SELECT 1");
        }
        Branch branch = cluster.save();
        List<CopyName> halfway = new ArrayList<>();
        cluster.load(other, () -> halfway.add(cluster.copy(branch)));
        cluster.write("DELETE FROM loaded WHERE rowid = 1");
        cluster.save();

        restore(Target.NEWEST);
        assertThat(DetachedState.contentHash(file)).isEqualTo(cluster.content());
        cluster.place.delete(halfway.get(0).path());
        restore(Target.NEWEST);
        assertThat(DetachedState.contentHash(file)).isEqualTo(cluster.content());
    }

    @Test
    void whatWasNeverSavedOfThatTimeIsSaid() throws IOException {
        cluster.save();
        RestoredState restored =
                restore(Target.time(cluster.now.plusSeconds(3600).toEpochMilli()));
        assertThat(restored.remarks()).singleElement().asString().contains("The backup ends here", "never saved");
    }

    @Test
    void whereAClockWasSetBackBothMomentsAreNamed() throws IOException {
        cluster.save();
        Instant before = cluster.now;
        cluster.now = before.plusSeconds(3600);
        long early = cluster.write("INSERT INTO t VALUES(1, 'an hour too early')");
        cluster.now = before;
        long late = cluster.write("INSERT INTO t VALUES(2, 'in time')");
        cluster.save();

        RestoredState restored = restore(Target.time(before.plusSeconds(60).toEpochMilli()));

        assertThat(restored.index()).isEqualTo(early - 1);
        assertThat(restored.remarks()).singleElement().asString().contains("entry " + early, "--index " + late);
    }

    @Test
    void whatAClockThatIsAheadHidesIsNamed() throws IOException {
        cluster.save();
        Instant now = cluster.now;
        cluster.now = Instant.parse("2100-01-01T00:00:00Z");
        long first = cluster.write("INSERT INTO t VALUES(1, 'today')");
        long last = cluster.write("INSERT INTO t VALUES(2, 'today')");
        cluster.save();

        RestoredState restored = restore(Target.time(now.plusSeconds(60).toEpochMilli()));

        assertThat(restored.index()).isEqualTo(first - 1);
        assertThat(restored.remarks()).singleElement().asString().contains("entry " + first, "--index " + last);
    }

    @Test
    void oneEntryOfAYearToComeIsInTheWayOfNothing() throws IOException {
        cluster.save();
        Instant now = cluster.now;
        cluster.now = Instant.parse("2030-01-01T00:00:00Z");
        cluster.write("INSERT INTO t VALUES(1, 'from 2030')");
        cluster.now = now;
        long last = cluster.write("INSERT INTO t VALUES(2, 'today')");
        cluster.save();

        assertThat(restore(Target.NEWEST).index()).isEqualTo(last);
        assertThat(DetachedState.contentHash(file)).isEqualTo(cluster.content());
    }

    @Test
    void aDamagedCopyIsPassedOverForTheOneBefore() throws IOException {
        Branch branch = cluster.save();
        cluster.write("INSERT INTO t VALUES(1, 'x')");
        CopyName second = cluster.copy(branch);
        cluster.save();
        Path stored = directory.resolve("backup").resolve(second.path());
        byte[] bytes = Files.readAllBytes(stored);
        Arrays.fill(bytes, bytes.length / 2, bytes.length / 2 + 16, (byte) 1); // one byte may decompress alike
        Files.write(stored, bytes);

        RestoredState restored = restore(Target.NEWEST);

        assertThat(DetachedState.contentHash(file)).isEqualTo(cluster.content());
        assertThat(restored.remarks()).singleElement().asString().contains("can't be read", "An earlier database copy");
    }

    @Test
    void aPieceThatIsMissingIsNamedAndNeverSkipped() throws IOException {
        cluster.save();
        for (int i = 0; i < 3; i++) {
            cluster.write("INSERT INTO t(b) VALUES(1)");
            cluster.save();
        }
        List<PieceName> pieces = Archive.read(cluster.place).branches().get(0).pieces();
        PieceName lost = pieces.get(pieces.size() - 2);
        cluster.place.delete(lost.path());

        assertThatThrownBy(() -> restore(Target.NEWEST))
                .hasMessageContaining("entry " + lost.first() + " of the log is missing");
        assertThat(restore(Target.index(lost.first() - 1)).index()).isEqualTo(lost.first() - 1);
    }

    @Test
    void aMomentBeforeTheFirstCopyIsRefusedWithTheFirstThatThereIs() throws IOException {
        cluster.save();
        assertThatThrownBy(() -> restore(Target.time(SavedCluster.FIRST_MILLIS - 1)))
                .hasMessageContaining("it begins at 2026-12-01T12:00:00.01");
        assertThatThrownBy(() -> restore(Target.index(999))).hasMessageContaining("999 was never saved");
    }

    @Test
    void whatAnotherSqliteHasWrittenIsSaid() throws IOException {
        cluster.sqlite = "3.40.0";
        cluster.save();
        cluster.write("INSERT INTO t VALUES(1, 0.1*3)");
        cluster.save();

        assertThat(restore(Target.NEWEST).remarks())
                .singleElement()
                .asString()
                .contains("SQLite 3.40.0", "Lightraft 1");
    }

    /** Gives the cluster a row that a restore lacks, and returns the index of a write that finds it. */
    private long writeWhatReplaysDifferently() throws Exception {
        cluster.save();
        cluster.changeFile("INSERT INTO t VALUES(7, 'only in the cluster')");
        cluster.write("INSERT INTO t VALUES(1, 'the same everywhere')");
        long differing = cluster.write("UPDATE t SET b = 'paid' WHERE a = 7");
        cluster.write("INSERT INTO t VALUES(2, 'later')");
        cluster.save();
        return differing;
    }

    @Test
    void anEntryWithAnotherResultThanInTheClusterFailsTheRestoreAndIsNamed() throws Exception {
        long differing = writeWhatReplaysDifferently();

        assertThatThrownBy(() -> restore(Target.NEWEST))
                .hasMessageContainingAll(
                        "Entry " + differing + " has another result",
                        "--index " + (differing - 1),
                        "--accept-differences");
        assertThat(restore(Target.index(differing - 1)).remarks()).isEmpty();
    }

    @Test
    void aDifferenceThatIsAcceptedIsNamed() throws Exception {
        long differing = writeWhatReplaysDifferently();

        RestoredState restored = new Restore(cluster.place, BackupOrigin.here("", ""), RestoreProgress.NONE)
                .run(null, Target.NEWEST, file, Restore.OnDifference.ACCEPT);

        assertThat(restored.index()).isEqualTo(differing + 1);
        assertThat(restored.remarks()).singleElement().asString().contains("Entry " + differing);
    }

    @Test
    void aTrialFindsAnEntryWithAnotherResultBeforeOrAfterTheNewestCopy() throws Exception {
        long differing = writeWhatReplaysDifferently();
        RestoreTrial trial = new RestoreTrial(cluster.place, BackupOrigin.here("", ""), RestoreProgress.NONE, file);

        assertThatThrownBy(
                        () -> trial.run(Archive.read(cluster.place).branches().get(0)))
                .hasMessageContaining("Entry " + differing);
        cluster.copy(cluster.save());
        assertThatThrownBy(
                        () -> trial.run(Archive.read(cluster.place).branches().get(0)))
                .hasMessageContaining("Entry " + differing)
                .as("the new copy is not to blame")
                .isNotInstanceOf(RestoreTrial.RefutedException.class);
    }

    @Test
    void aTrialListsOnlyTheStatesThatARestoreAccepts() throws Exception {
        long differing = writeWhatReplaysDifferently();
        long copied = cluster.write("INSERT INTO t VALUES(3, 'in the next copy')");
        cluster.copy(cluster.save());
        long last = cluster.write("INSERT INTO t VALUES(4, 'after it')");
        cluster.saveLog();

        List<Branch.Range> ranges = new RestoreTrial(
                        cluster.place, BackupOrigin.here("", ""), RestoreProgress.NONE, file)
                .restorable(Archive.read(cluster.place).branches().get(0));

        assertThat(ranges).extracting(Branch.Range::lastIndex).containsExactly(differing - 1, last);
        assertThat(ranges.get(1).from().index()).isEqualTo(copied);
    }

    @Test
    void ofADifferingRowAndAnotherResultTheEarlierOneIsNamed() {
        Optional<OutcomeCheck.Difference> earlier = Optional.of(new OutcomeCheck.Difference(5, "earlier"));
        Optional<OutcomeCheck.Difference> later = Optional.of(new OutcomeCheck.Difference(6, "later"));

        assertThat(new OutcomeCheck.Verdict(later, earlier, Optional.empty()).difference())
                .isEqualTo(earlier);
        assertThat(new OutcomeCheck.Verdict(earlier, later, Optional.empty()).difference())
                .isEqualTo(earlier);
    }

    @Test
    void aBackupWithoutOutcomesIsRestoredWithAWarning() throws Exception {
        cluster.savesOutcomes = false;
        long differing = writeWhatReplaysDifferently();

        assertThat(restore(Target.NEWEST).remarks())
                .singleElement()
                .asString()
                .contains("Warning", "to " + (differing + 1), "could not be checked");
    }

    @Test
    void statisticsAboutTheClustersMembersAreNoDifference() throws Exception {
        cluster.save();
        cluster.changeFile("INSERT INTO _lightraft_members VALUES(0, 'a', 'b', 'c', 0), (1, 'd', 'e', 'f', 0)");
        cluster.write("INSERT INTO t VALUES(1, 'x')", "ANALYZE");
        cluster.write("INSERT INTO sqlite_stat4(tbl, neq) VALUES('t', '1')", "DELETE FROM sqlite_stat1");
        cluster.write("CREATE INDEX by_b ON t(b)", "UPDATE t SET b = 'y'");
        cluster.save();

        assertThat(restore(Target.NEWEST).remarks()).isEmpty();
    }

    @Test
    void aTrialFindsACopyThatDiffersFromWhatTheLogGives() throws IOException {
        Branch branch = cluster.save();
        RestoreTrial trial = new RestoreTrial(cluster.place, BackupOrigin.here("", ""), RestoreProgress.NONE, file);
        assertThat(trial.run(Archive.read(cluster.place).branches().get(0)).from())
                .isNull();

        cluster.write("INSERT INTO t VALUES(1, 'x')");
        cluster.save();
        cluster.copy(branch);
        assertThat(trial.run(Archive.read(cluster.place).branches().get(0)).from())
                .isNotNull();

        try (SavedCluster other = new SavedCluster(directory.resolve("2"), "test", directory.resolve("backup"))) {
            other.write("CREATE TABLE t(a INTEGER PRIMARY KEY, b)");
            other.write("INSERT INTO t VALUES(1, 'x')");
            other.write("INSERT INTO t VALUES(2, 'a wrong row')");
            cluster.write("INSERT INTO t VALUES(2, 'the right one')");
            cluster.save();
            other.copy(branch);
        }
        assertThatThrownBy(
                        () -> trial.run(Archive.read(cluster.place).branches().get(0)))
                .hasMessageContaining("different content hash");
        assertThat(file).doesNotExist();
    }
}
