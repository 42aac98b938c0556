package io.lightraft.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.SimulatedCluster;
import org.junit.jupiter.api.Test;

class SnapshotArrivalsTests {

    /** One of those entries may change the members, and would then be applied to the members of the snapshot. */
    @Test
    void aSnapshotWaitsForTheEntriesThatAreBeingApplied() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        SimulatedCluster.Node leader = cluster.leader();
        SimulatedCluster.Node follower = cluster.follower();
        follower.applyHangs = true;
        leader.propose("first", 100);
        cluster.run(10);

        cluster.isolate(follower.member.raftId());
        for (int i = 0; i < 50; i++) {
            leader.propose("later " + i, 100);
            cluster.run(1);
            leader.compactLog();
        }
        cluster.cutLinks.clear();
        cluster.run(50);

        assertThat(leader.snapshotsSent).isPositive();
        assertThat(follower.state).isEmpty();

        follower.applyHangs = false;
        cluster.run(100);

        assertThat(follower.state).hasSize(51).isEqualTo(leader.state);
    }
}
