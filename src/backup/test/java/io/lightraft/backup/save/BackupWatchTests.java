package io.lightraft.backup.save;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.restore.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.FileSystemUtils;

/** Tests what a leader notices about the files at the place. */
class BackupWatchTests extends SavingLeaderTestSupport {

    private static final Duration CHECK = Duration.ofSeconds(30);

    private Path stored(String path) {
        return directory.resolve("backup").resolve(path);
    }

    @ParameterizedTest
    @ValueSource(strings = {"all files", "the copy", "the copy's content", "a piece"})
    void noticesALossWithinSecondsAndReplacesIt(String lost) throws IOException {
        pass(Duration.ZERO);
        for (int i = 0; i < 2; i++) {
            cluster.write("INSERT INTO t VALUES(1)");
            pass(INTERVAL);
        }
        Branch branch = branch(saving());
        Path copy = stored(branch.newestCopy().orElseThrow().path());
        switch (lost) {
            case "all files" -> FileSystemUtils.deleteRecursively(stored(branch.id()));
            case "the copy" -> Files.delete(copy);
            case "the copy's content" -> Files.write(copy, new byte[0]);
            default -> Files.delete(stored(branch.pieces().get(1).path()));
        }

        cluster.now = cluster.now.plus(CHECK);
        leader.saveAndCopy(cluster.now, cluster.appliedIndex(), ALONE, report);
        assertThat(leader.state().warning()).contains("files were deleted from " + branch.id());
        assertThat(leader.state().provenMillis()).isZero();

        pass(Duration.ofSeconds(1));
        assertThat(restored(Target.NEWEST)).isEqualTo(cluster.appliedIndex());
        pass(Duration.ofMinutes(5));
        assertThat(leader.state().warning()).isNotNull();
        pass(Duration.ofMinutes(5));
        assertThat(leader.state().warning()).isNull();
    }

    @Test
    void noticesAMissingPlaceWithoutAWrite() throws IOException {
        pass(Duration.ZERO);
        Path away = Files.move(stored(""), directory.resolve("away"));

        pass(CHECK);
        assertThat(leader.state().warning()).contains("there is no folder");

        Files.move(away, stored(""));
        pass(CHECK);
        assertThat(leader.state().warning()).isNull();
    }

    @Test
    void everyLeaderOfANewClusterWarnsUntilTheEarlierBackupIsMoved() throws IOException {
        pass(Duration.ZERO);
        String earlier = saving();
        SavedCluster lost = cluster;
        cluster = lost.blank(directory.resolve("2"));
        lost.close();
        cluster.write("CREATE TABLE t(a)");

        for (int restart = 0; restart < 2; restart++) {
            cluster.restart();
            leader = leader(cluster, Duration.ofDays(30));
            pass(INTERVAL);
            assertThat(leader.state().warning()).contains("WITHOUT DATA", "--branch " + earlier);
        }

        Files.move(stored(earlier), directory.resolve("moved"));
        pass(CHECK);
        assertThat(leader.state().warning()).isNull();
    }

    @Test
    void recommendsNoBranchIfTheClusterCameBackEmptyTwice() throws IOException {
        pass(Duration.ZERO);
        String withData = saving();
        List<String> empty = new ArrayList<>();
        for (int loss = 1; loss <= 2; loss++) {
            SavedCluster lost = cluster;
            cluster = lost.blank(directory.resolve("disk" + loss));
            lost.close();
            if (loss == 2) {
                cluster.writeNothing(1); // or the two empty clusters would have the same lineage
            }
            cluster.write("CREATE TABLE t(a)");
            leader = leader(cluster, Duration.ofDays(30));
            pass(INTERVAL);
            empty.add(saving());
        }

        assertThat(leader.state().warning()).contains("WITHOUT DATA").doesNotContain("--branch");
        assertThatThrownBy(() -> restored(Target.NEWEST))
                .hasMessageFindingMatch(withData + " .* for the earlier data")
                .hasMessageFindingMatch(empty.get(0) + " .* also began without data")
                .hasMessageFindingMatch(empty.get(1) + " .* for the new cluster");
    }

    @Test
    void aRestoredClusterAndANewKeyCauseNoWarning() throws IOException {
        pass(Duration.ZERO);
        cluster.changeKey();
        leader = leader(cluster, Duration.ofDays(30));
        pass(INTERVAL);
        assertThat(leader.state().warning()).isNull();

        cluster.lineage = "restored";
        leader = leader(cluster, Duration.ofDays(30));
        pass(INTERVAL);
        assertThat(leader.state().warning()).isNull();
        assertThat(Archive.read(cluster.place).branches()).hasSize(3);
    }
}
