package io.lightraft.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.SimulatedCluster;
import io.lightraft.node.api.NodeRole;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader writes at full speed and compacts its log all the time, while a follower catches up from a snapshot. */
class FollowerCatchUpTests {

    private static final int MAX_SILENT_TICKS =
            (FollowerCatchUp.SILENT_ELECTION_TIMEOUTS + 2) * SimulatedCluster.ELECTION_TIMEOUT_TICKS;

    private SimulatedCluster cluster;
    private SimulatedCluster.Node leader;
    private SimulatedCluster.Node follower;
    private int written;

    @BeforeEach
    void aFollowerIsBehindTheLog() {
        cluster = new SimulatedCluster(3, 1);
        cluster.maxDelayTicks = 1; // in order, as streams are
        leader = cluster.leader();
        follower = cluster.follower();
        follower.crash();
        write(50);
        assertThat(leader.log.firstIndex()).isGreaterThan(30);
    }

    @Test
    void theLogKeepsWhatFollowsTheSnapshotUntilTheFollowerHasCaughtUp() {
        startWithASlowDisk();
        write(200);
        follower.diskHangs = false;
        write(50);
        cluster.run(50);
        assertThat(follower.state).isEqualTo(leader.state);
        assertThat(leader.snapshotsSent).isEqualTo(1);
        assertThat(leader.keptLogIndex).isEqualTo(Long.MAX_VALUE);
        write(50);
        assertThat(leader.log.firstIndex()).isGreaterThan(written - 30);
    }

    @Test
    void aFollowerThatRestartsMeanwhileNeedsNoSecondSnapshot() {
        startWithASlowDisk();
        write(50);
        follower.diskHangs = false;
        for (int tick = 0; tick < 100 && follower.log.firstIndex() < 30; tick++) {
            cluster.run(1);
        }
        follower.crash();
        write(100);
        follower.start();
        write(50);
        cluster.run(50);
        assertThat(follower.state).isEqualTo(leader.state);
        assertThat(leader.snapshotsSent).isEqualTo(1);
    }

    @Test
    void nothingIsKeptForAFollowerThatNeverComesBack() {
        startWithASlowDisk();
        follower.crash();
        cluster.run(MAX_SILENT_TICKS);
        assertThat(leader.keptLogIndex).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aLeaderThatSteppedDownKeepsNothing() {
        startWithASlowDisk();
        cluster.isolate(leader.member.raftId());
        cluster.run(3 * SimulatedCluster.ELECTION_TIMEOUT_TICKS);
        assertThat(leader.status().role()).isNotEqualTo(NodeRole.LEADER);
        assertThat(leader.keptLogIndex).isEqualTo(Long.MAX_VALUE);
    }

    /** Starts the follower so that it gets the snapshot, but its disk hangs. */
    private void startWithASlowDisk() {
        follower.start();
        for (int tick = 0; tick < 500 && leader.snapshotsSent == 0; tick++) {
            cluster.run(1);
        }
        follower.diskHangs = true;
        assertThat(leader.snapshotsSent).isEqualTo(1);
        assertThat(leader.keptLogIndex).isLessThan(Long.MAX_VALUE);
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            leader.propose("w" + ++written, 1000);
            cluster.run(2);
            leader.compactLog();
        }
    }
}
