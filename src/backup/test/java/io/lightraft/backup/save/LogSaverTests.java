package io.lightraft.backup.save;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.restore.Restore;
import io.lightraft.backup.restore.RestoreProgress;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.sql.apply.DetachedState;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

class LogSaverTests {

    @TempDir
    Path directory;

    private SavedCluster cluster;

    @BeforeEach
    void write() throws IOException {
        cluster = new SavedCluster(directory);
        cluster.write("CREATE TABLE t(a)");
        cluster.write("INSERT INTO t VALUES(1)");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** A failed first try leaves nothing in the backup, so no later leader needs to find it. */
    @Test
    void aFirstTryThatFailedLeavesNoAlarm() throws IOException {
        for (boolean isSameLeader : List.of(true, false)) {
            Path obstacle = Files.createFile(directory.resolve("backup/.unfinished")); // makes the backup read-only
            LogSaver saver = cluster.saver();
            saver.beginWith(new EmptyState(directory, ClusterLimits.DEFAULT));
            assertThatThrownBy(saver::save).hasMessageContaining("can't be written");
            Files.delete(obstacle);

            LogSaver next = isSameLeader ? saver : cluster.saver();
            next.save();

            assertThat(next.progress().warning()).isNull();
            FileSystemUtils.deleteRecursively(directory.resolve("backup"));
            Files.createDirectory(directory.resolve("backup"));
            cluster.restart();
        }
    }

    @Test
    void theNextLeaderGoesOnInTheSameBranch() throws IOException {
        LogSaver first = cluster.saver();
        first.save();
        cluster.write("INSERT INTO t VALUES(2)");
        first.save();
        cluster.write("INSERT INTO t VALUES(3)");

        LogSaver second = cluster.saver();
        second.save();

        assertThat(second.progress().branch().id())
                .isEqualTo(first.progress().branch().id());
        assertThat(second.progress().warning()).isNull();
        assertThat(onlyBranch().lastContiguousIndex(3)).isEqualTo(cluster.appliedIndex());
    }

    /** Index, term and length are the same; the rows are not. */
    @Test
    void aLogThatWasSetBackBeginsABranchAndSaysSo() throws IOException {
        cluster.write("INSERT INTO t VALUES('before')");
        cluster.saver().save();
        try (SavedCluster setBack = new SavedCluster(directory.resolve("2"), "test", directory.resolve("backup"))) {
            setBack.write("CREATE TABLE t(a)");
            setBack.write("INSERT INTO t VALUES(1)");
            setBack.write("INSERT INTO t VALUES('behind')");

            LogSaver saver = setBack.saver();
            saver.save();

            assertThat(Archive.read(cluster.place).branches()).hasSize(2);
            assertThat(saver.progress().warning())
                    .contains("has writes that this cluster doesn't have", "continues in ");
        }
    }

    /** Both histories end with the empty entry of a new term, which has nothing to tell them apart by. */
    @Test
    void aHistoryIsNotKnownByAnEntryWithoutACommand() throws IOException {
        LogSaver before = cluster.saver();
        before.save();
        cluster.write("INSERT INTO t VALUES('before')");
        before.save();
        cluster.writeNothing(2);
        before.save();
        try (SavedCluster setBack = new SavedCluster(directory.resolve("2"), "test", directory.resolve("backup"))) {
            setBack.write("CREATE TABLE t(a)");
            setBack.write("INSERT INTO t VALUES(1)");
            setBack.write("INSERT INTO t VALUES('behind')");
            setBack.writeNothing(2);

            LogSaver saver = setBack.saver();
            saver.save();

            assertThat(saver.progress().warning()).isNotNull();
            LogSaver next = cluster.saver();
            next.save();
            assertThat(next.progress().branch().id())
                    .isEqualTo(before.progress().branch().id());
        }
    }

    @Test
    void aDamagedPieceStopsNothing() throws IOException {
        cluster.saver().save();
        Branch branch = onlyBranch();
        Path piece = directory.resolve("backup").resolve(branch.pieces().get(0).path());
        byte[] bytes = Files.readAllBytes(piece);
        for (int cut = 0; cut < bytes.length; cut += 10) {
            Files.write(piece, Arrays.copyOf(bytes, cut));
            LogSaver saver = cluster.saver();
            saver.save();
            assertThat(saver.progress().branch().id()).as("cut to %d", cut).isNotEqualTo(branch.id());
            assertThat(saver.progress().savedIndex()).isEqualTo(cluster.appliedIndex());
            cluster.place.list(saver.progress().branch().id()).forEach(this::delete);
        }
    }

    private void delete(Place.FileInfo stored) {
        try {
            cluster.place.delete(stored.name());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void twoClustersAtOnePlaceEachHaveTheirOwnBranch() throws IOException {
        LogSaver saver = cluster.saver();
        saver.save();
        try (SavedCluster other = new SavedCluster(directory.resolve("2"), "other", directory.resolve("backup"))) {
            other.write("CREATE TABLE t(a)");
            LogSaver others = other.saver();
            others.save();
            cluster.write("INSERT INTO t VALUES(2)");
            LogSaver again = cluster.saver();
            again.save();

            assertThat(others.progress().warning()).isNull();
            assertThat(again.progress().branch().id())
                    .isEqualTo(saver.progress().branch().id());
            assertThat(Archive.read(cluster.place).branches()).hasSize(2);
        }
    }

    /** The place was unreachable for so long that unsaved entries were dropped from the log. */
    @Test
    void aGapInTheLogBeginsABranch() throws IOException {
        LogSaver saver = cluster.saver();
        saver.save();
        String before = saver.progress().branch().id();
        for (int i = 0; i < 5; i++) {
            cluster.write("INSERT INTO t VALUES(" + i + ")");
        }
        cluster.drop(5);

        saver.save();

        assertThat(saver.progress().branch().id()).isNotEqualTo(before);
        assertThat(saver.progress().savedIndex()).isEqualTo(cluster.appliedIndex());
        assertThat(saver.progress().warning()).isNull();
    }

    /** A restore that replayed such an entry would fail on it again. */
    @Test
    void entriesThatNoNodeCouldApplyAreNeverSaved() throws IOException {
        LogSaver saver = cluster.saver();
        saver.save();
        cluster.write("INSERT INTO t VALUES(2)");
        for (int i = 0; i < 2; i++) {
            cluster.altered.add(cluster.write("INSERT INTO t VALUES('poison')"));
            cluster.write("INSERT INTO t VALUES(4)");
        }

        saver.save();

        List<Branch> branches = Archive.read(cluster.place).branches();
        assertThat(branches).hasSize(2);
        assertThat(branches.stream().flatMap(branch -> branch.pieces().stream()))
                .noneMatch(piece -> cluster.altered.stream().anyMatch(piece::covers))
                .anyMatch(piece -> piece.last() == cluster.altered.first() - 1)
                .anyMatch(piece -> piece.first() == cluster.altered.last() + 1);
    }

    @Test
    void aBranchWithAnotherKeyIsLeftAlone() throws IOException {
        cluster.saver().save();
        Path key = Files.writeString(directory.resolve("key"), "0123456789abcdef".repeat(4));
        try (Place encrypted =
                Places.open(new PlaceSettings(directory.resolve("backup").toString(), null, null, key))) {
            LogSaver saver = cluster.saver(encrypted);
            saver.save();
            cluster.write("INSERT INTO t VALUES(2)");
            saver.save();
            assertThat(saver.progress().savedIndex()).isEqualTo(cluster.appliedIndex());
        }
        assertThat(Archive.read(cluster.place).branches()).hasSize(2);
    }

    @Test
    void aNewLeaderFirstAppliesWhatTheOneBeforeHasSaved() throws IOException {
        LogSaver saver = cluster.saver();
        saver.save();
        try (SavedCluster late = new SavedCluster(directory.resolve("2"), "test", directory.resolve("backup"))) {
            late.write("CREATE TABLE t(a)");
            LogSaver next = late.saver();
            next.leaderSavesTo(saver.progress().branch().id());
            next.save();
            assertThat(next.progress()).isNull();

            late.write("INSERT INTO t VALUES(1)");
            next.save();
            assertThat(next.progress().branch().id())
                    .isEqualTo(saver.progress().branch().id());
        }
    }

    @Test
    void aLogThatNeverGetsThereIsAnother() throws IOException {
        cluster.saver().save();
        try (SavedCluster setBack = new SavedCluster(directory.resolve("2"), "test", directory.resolve("backup"))) {
            setBack.write("CREATE TABLE t(a)");
            LogSaver saver = setBack.saver();
            saver.save();
            setBack.now = setBack.now.plus(Duration.ofSeconds(11));
            saver.save();
            assertThat(saver.progress().warning()).isNotNull();
        }
    }

    /** After all its nodes restart, a cluster can't know whether it is the only one with this data. */
    @Test
    void afterARestartItGoesOnInAFolderOfItsOwn() throws IOException {
        LogSaver before = cluster.saver();
        before.save();
        cluster.restart();
        long last = cluster.write("INSERT INTO t VALUES(2)");

        LogSaver next = cluster.saver();
        next.save();

        assertThat(next.progress().branch().folder().parentId())
                .isEqualTo(before.progress().branch().id());
        assertThat(onlyBranch().lastContiguousIndex(3)).isEqualTo(last);
        assertThat(next.progress().warning()).isNull();
    }

    /** Nothing was written since the disks were copied, so the two clusters' logs can't be told apart. */
    @Test
    void aCopyOfTheDisksHasAFolderOfItsOwnHoweverIdleBothWere() throws IOException {
        LogSaver saver = cluster.saver();
        saver.save();
        String folder = saver.progress().branch().id();
        try (SavedCluster clone = cluster.cloned(directory.resolve("2"))) {
            clone.now = clone.now.plusSeconds(1);
            clone.writeNothing(2);
            LogSaver ofClone = clone.saver();
            ofClone.save();
            clone.write("INSERT INTO t VALUES('of the clone')");
            ofClone.save();
            assertThat(saver.isCloneSaving(Archive.read(cluster.place))).isTrue();

            saver.beginElsewhere();
            cluster.now = clone.now.plusSeconds(1);
            saver.save();
            assertThat(saver.progress()).as("it may have to catch up").isNull();
            cluster.now = cluster.now.plusSeconds(10);
            saver.save();

            assertThat(saver.progress().warning()).contains("another cluster");
            assertThat(saver.progress().branch().folder().parentId()).isEqualTo(folder);
            assertThat(saver.isCloneSaving(Archive.read(cluster.place))).isFalse();
        }
    }

    /** All machines may be lost before the first copy of the state is made. */
    @Test
    void theBackupOfANewClusterBeginsWithItsFirstWrite() throws IOException {
        try (SavedCluster young = new SavedCluster(directory.resolve("2"), "young", directory.resolve("backup"))) {
            LogSaver saver = young.saver();
            saver.beginWith(new EmptyState(directory, ClusterLimits.DEFAULT));
            young.writeNothing(2);
            saver.save();
            assertThat(saver.progress()).as("there is no clock yet").isNull();
            long first = young.write("CREATE TABLE t(a)");
            String content = young.content();
            young.write("INSERT INTO t VALUES(1)");
            saver.save();

            Path file = directory.resolve("restored.sqlite");
            new Restore(young.place, young.origin(), RestoreProgress.NONE).run(null, Target.index(first), file);
            assertThat(DetachedState.contentHash(file)).isEqualTo(content);
        }
    }

    /** {@code to = "backup"} on three machines means three folders, each with only a part of the backup. */
    @Test
    void aPlaceOfEachNodesOwnIsNoticed() throws IOException {
        cluster.saver().save();
        Path ofOther = Files.createDirectory(directory.resolve("of-other-machine"));
        try (Place other = Places.open(new PlaceSettings(ofOther.toString(), null, null, null))) {
            LogSaver next = cluster.saver(other);
            next.save();
            assertThat(next.progress().warning()).contains("the same backup location");
        }
    }

    private Branch onlyBranch() throws IOException {
        List<Branch> branches = Archive.read(cluster.place).branches();
        assertThat(branches).hasSize(1);
        return branches.get(0);
    }
}
