package io.lightraft.backup.save;

import static java.time.temporal.ChronoUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.Copy;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.restore.Target;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Tests what a leader does for the backup. */
class SavingLeaderTests extends SavingLeaderTestSupport {

    @Test
    void theBranchBehindAGapGetsACopyAtOnce() throws IOException {
        pass(Duration.ZERO);
        String before = saving();
        for (int i = 0; i < 5; i++) {
            cluster.write("INSERT INTO t VALUES(" + i + ")");
        }
        cluster.drop(5);

        pass(INTERVAL);

        assertThat(saving()).isNotEqualTo(before);
        assertThat(branch(saving()).newestCopy()).isPresent();
    }

    /** Otherwise the branch would be reported as saved, though no restore could start from it. */
    @Test
    void untilABranchHasItsFirstCopyThatIsSaid() throws IOException {
        pass(Duration.ZERO);
        assertThat(leader.state().withoutCopySince()).isNull();
        for (int i = 0; i < 5; i++) {
            cluster.write("INSERT INTO t VALUES(" + i + ")");
        }
        cluster.drop(5);
        cluster.now = cluster.now.plus(INTERVAL);
        leader.saveAndCopy(cluster.now, cluster.appliedIndex(), ALONE, report);

        assertThat(leader.state().progress().savedIndex()).isEqualTo(cluster.appliedIndex());
        assertThat(leader.state().withoutCopySince()).isEqualTo(cluster.now.truncatedTo(SECONDS));
        pass(INTERVAL);
        assertThat(leader.state().withoutCopySince()).isNull();
    }

    @Test
    void aNewLeaderWaitsForTheCopyThatItsPredecessorOrdered() throws IOException {
        leader.saveAndCopy(cluster.now, cluster.appliedIndex(), ALONE, null);
        CopyDispatcher.Assignment underWay = copies.assignment();

        succeed(underWay);

        assertThat(copies.assignment()).isNotNull().isEqualTo(underWay);
        pass(Duration.ofSeconds(1));
        assertThat(leader.state().copy()).isNotNull();
        assertThat(copies.assignment()).isNull();
    }

    @Test
    void aNewLeaderOrdersAnotherCopyIfTheNodeIsGoneOrTheBranchDiffers() {
        leader.saveAndCopy(cluster.now, cluster.appliedIndex(), ALONE, null);
        CopyOrder first = copies.assignment().order();
        CopyOrder elsewhere = new CopyOrder(first.number(), "elsewhere", 0, CopyOrder.NEW_COPY);

        succeed(new CopyDispatcher.Assignment(first, NodeId.of(1)));
        assertThat(copies.orderFor(NodeId.of(0)).number()).isGreaterThan(first.number());

        succeed(new CopyDispatcher.Assignment(elsewhere, NodeId.of(0)));
        assertThat(copies.orderFor(NodeId.of(0)).folder()).isEqualTo(first.folder());
    }

    private void succeed(CopyDispatcher.Assignment reported) {
        leader = leader(cluster, Duration.ofDays(30));
        JsonMapper json = JsonMapper.shared();
        copies.inherit(json.readValue(json.writeValueAsBytes(reported), CopyDispatcher.Assignment.class));
        cluster.now = cluster.now.plusSeconds(1);
        leader.saveAndCopy(cluster.now, cluster.appliedIndex(), ALONE, null);
    }

    @Test
    void aClockThatIsSetBackHoldsNothingUp() throws IOException {
        pass(Duration.ZERO);
        cluster.now = cluster.now.minus(Duration.ofDays(300));
        cluster.write("INSERT INTO t VALUES(1)");

        pass(Duration.ofSeconds(1));

        assertThat(leader.state().progress().savedIndex()).isEqualTo(cluster.appliedIndex());
    }

    @Test
    void whileThePlaceIsAwayThatIsSaidAndAfterwardsAllIsSaved() throws IOException {
        pass(Duration.ZERO);
        String before = saving();
        Path backup = directory.resolve("backup");
        Path away = Files.move(backup, directory.resolve("away"));
        for (int minute = 0; minute < 60; minute++) {
            cluster.write("INSERT INTO t VALUES(" + minute + ")");
            pass(Duration.ofMinutes(1));
            assertThat(leader.state().failure()).contains("there is no folder " + backup);
        }
        Files.move(away, backup);

        pass(INTERVAL.multipliedBy(3));

        assertThat(leader.state().failure()).isNull();
        assertThat(saving()).isEqualTo(before);
        assertThat(branch(before)
                        .lastContiguousIndex(branch(before).copies().get(0).index() + 1))
                .isEqualTo(cluster.appliedIndex());
    }

    @Test
    void whatIsTooOldIsDeletedAndTheRestCanBeRestored() throws IOException {
        leader = leader(cluster, Duration.ofDays(20));
        for (int day = 0; day < 60; day++) {
            cluster.write("INSERT INTO t VALUES(" + day + ")");
            pass(Duration.ofDays(1));
            pass(Duration.ZERO);
        }
        Branch branch = branch(saving());
        assertThat(branch.pieces()).hasSizeBetween(20, 30);
        assertThat(branch.copies()).hasSizeBetween(3, 5);
        assertThat(branch.ranges())
                .singleElement()
                .satisfies(range -> assertThat(range.lastIndex()).isEqualTo(cluster.appliedIndex()));
    }

    /** The leader's clock says 2030 for a quarter of an hour, until somebody corrects it. */
    @Test
    void aClockThatWasWrongForAMomentIsInTheWayOfNoRestoreLater() throws IOException {
        useForDays(25);
        Instant wanted = cluster.now.minus(Duration.ofDays(20));
        long index = restored(Target.time(wanted.toEpochMilli()));
        Instant right = cluster.now;
        cluster.now = Instant.parse("2030-01-01T00:00:00Z");
        cluster.write("INSERT INTO t VALUES('of 2030')");
        for (int second = 0; second < 15 * 60; second += 30) {
            pass(Duration.ofSeconds(30));
        }
        cluster.now = right.plus(Duration.ofMinutes(15));
        useForDays(1);
        assertThat(restored(Target.time(wanted.toEpochMilli()))).isEqualTo(index);

        for (int week = 0; week < 8; week++) {
            useForDays(7);
            assertThat(restored(Target.NEWEST)).as("week " + week).isEqualTo(cluster.appliedIndex());
        }
        assertThat(branch(saving()).pieces()).hasSizeLessThan(45);
    }

    private void useForDays(int days) throws IOException {
        for (int day = 0; day < days; day++) {
            cluster.write("INSERT INTO t VALUES(" + day + ")");
            pass(Duration.ofDays(1));
            pass(Duration.ZERO);
            pass(Duration.ofMinutes(11));
        }
    }

    /** A new copy is checked by a trial restore up to its index, which would otherwise lack the end of the log. */
    @Test
    void theLogUpToANewCopyIsSavedWithoutWaiting() throws IOException {
        pass(Duration.ZERO);
        long index = cluster.write("INSERT INTO t VALUES(1)");
        report = CopyReport.begun(new CopyOrder(1, "", 0, 0)).taken(index);

        pass(Duration.ofSeconds(1));

        assertThat(leader.state().progress().savedIndex()).isEqualTo(index);
    }

    @Test
    void theBackupOfAnotherClusterIsNeverDeleted() throws IOException {
        try (SavedCluster other = new SavedCluster(directory.resolve("2"), "other", directory.resolve("backup"))) {
            other.write("CREATE TABLE t(a)");
            String others = other.save().id();
            other.write("INSERT INTO t VALUES(1)");
            other.copy(others);
            other.save();
            int files = other.place.list(others).size();
            leader = leader(cluster, Duration.ofDays(1));
            cluster.now = cluster.now.plus(Duration.ofDays(100));
            cluster.write("INSERT INTO t VALUES(1)");

            pass(Duration.ZERO);
            pass(Duration.ofDays(2));

            assertThat(other.place.list(others)).hasSize(files);
        }
    }

    @Test
    void aCopyThatIsDamagedCountsAsNone() throws IOException {
        pass(Duration.ZERO);
        pass(INTERVAL);
        Branch branch = branch(saving());
        Path copy = directory
                .resolve("backup")
                .resolve(branch.newestCopy().orElseThrow().path());
        Files.write(copy, new byte[] {1, 2, 3});
        cluster.write("INSERT INTO t VALUES(1)");
        leader = leader(cluster, Duration.ofDays(30));

        pass(INTERVAL);

        assertThat(leader.state().failure()).isNull();
        CopyName newest = branch(saving()).newestCopy().orElseThrow();
        try (InputStream in = cluster.place.read(newest.path())) {
            assertThat(Copy.readHead(in).index()).isEqualTo(cluster.appliedIndex());
        }
        assertThat(List.of(newest)).doesNotContain(branch.newestCopy().orElseThrow());
    }

    /** The idle cluster has written nothing since its disks were copied, so the clone's backup holds all of its log. */
    @Test
    void anIdleClusterWhoseDisksWereCopiedIsToldApartFromTheCopy() throws IOException {
        pass(Duration.ZERO);
        pass(INTERVAL);
        String before = saving();
        try (SavedCluster clone = cluster.cloned(directory.resolve("2"))) {
            clone.now = clone.now.plusSeconds(1);
            clone.write("INSERT INTO t VALUES('of the clone')");
            clone.save();
            assertThat(Archive.read(cluster.place).branches()).hasSize(1);

            pass(Duration.ofMinutes(10));
            pass(INTERVAL);
            pass(INTERVAL);

            assertThat(leader.state().warning()).contains("another cluster");
            assertThat(saving()).isNotEqualTo(before);
            assertThat(Archive.read(cluster.place).branches())
                    .extracting(Branch::lastIndex)
                    .containsExactly(clone.appliedIndex(), cluster.appliedIndex());
        }
    }

    @Test
    void aLoadIsFollowedByACopyAlsoWhereTheNextLeaderMakesIt() throws Exception {
        pass(Duration.ZERO);
        pass(INTERVAL);
        Path other = directory.resolve("other.sqlite");
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + other);
                Statement statement = database.createStatement()) {
            statement.execute("CREATE TABLE loaded(x)");
        }
        cluster.load(other, cluster::saveLog);
        cluster.saveLog();
        long index = cluster.write("INSERT INTO loaded VALUES(1)");
        cluster.saveLog();

        leader = leader(cluster, Duration.ofDays(30));
        pass(INTERVAL);

        assertThat(branch(saving()).newestCopy())
                .hasValueSatisfying(copy -> assertThat(copy.index()).isEqualTo(index));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newRulesAreFollowedByACopy(boolean leaderChanges) throws Exception {
        pass(Duration.ZERO);
        pass(INTERVAL);
        long index = cluster.raiseRules();
        if (leaderChanges) {
            cluster.saveLog();
            leader = leader(cluster, Duration.ofDays(30));
        }

        pass(INTERVAL);

        assertThat(branch(saving()).newestCopy())
                .hasValueSatisfying(copy -> assertThat(copy.index()).isEqualTo(index));
    }

    @Test
    void aProofThatFailedIsTriedAgainAndItIsSaidWhen() throws IOException {
        leader.saveAndCopy(cluster.now, cluster.appliedIndex(), ALONE, null);
        CopyOrder order = copies.orderFor(NodeId.of(0));
        CopyName copy = cluster.copy(order.folder());
        CopyReport stored = CopyReport.begun(order).stored(copy.index(), copy.clockMillis());
        report = stored.failed("no memory is left").ended();
        pass(Duration.ZERO);
        String again =
                cluster.now.plus(Duration.ofMinutes(10)).truncatedTo(SECONDS).toString();
        assertThat(leader.state().doubt()).contains("no memory is left", again.toString());

        leader.saveAndCopy(cluster.now.plus(Duration.ofMinutes(10)), cluster.appliedIndex(), ALONE, report);
        CopyOrder next = copies.orderFor(NodeId.of(0));
        assertThat(next.provenIndex()).isEqualTo(copy.index());
        report = CopyReport.begun(next).proven(cluster.now.toEpochMilli()).ended();
        leader.saveAndCopy(cluster.now, cluster.appliedIndex(), ALONE, report);

        assertThat(leader.state().doubt()).isNull();
        assertThat(leader.state().copy().index()).isEqualTo(copy.index());
        assertThat(leader.state().provenMillis()).isEqualTo(cluster.now.toEpochMilli());
    }

    @Test
    void aFollowerThatFallsSilentDuringACopyIsGivenUpAndAnotherNodeIsAsked() {
        List<MemberStatus> follower =
                List.of(new MemberStatus(new Member(NodeId.of(1), "a:1", "a:2", "a:3"), true, false, 1L, 0L, true));
        ReplicaStatus two = leading(follower);
        Runnable tenSeconds = () -> {
            cluster.now = cluster.now.plusSeconds(10);
            leader.saveAndCopy(cluster.now, cluster.appliedIndex(), two, copies.takeReport());
        };
        tenSeconds.run();
        CopyOrder order = copies.orderFor(NodeId.of(1));
        for (int i = 0; i < 10; i++) {
            copies.receive(NodeId.of(1), CopyReport.begun(order));
            tenSeconds.run();
        }
        assertThat(copies.orderFor(NodeId.of(1))).isEqualTo(order);

        for (int i = 0; i < 3; i++) {
            tenSeconds.run();
        }
        assertThat(leader.state().copyFailure()).contains("node 1", "does not respond");

        cluster.now = cluster.now.plus(Duration.ofHours(1));
        tenSeconds.run();
        assertThat(copies.orderFor(NodeId.of(0))).isNotNull();
    }
}
