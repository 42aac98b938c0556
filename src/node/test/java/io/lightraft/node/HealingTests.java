package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.SimulatedCluster.Node;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import org.junit.jupiter.api.Test;

/** A node in quarantine gets the leader's state. */
class HealingTests {

    private static final int TIMEOUT = 3 * SimulatedCluster.ELECTION_TIMEOUT_TICKS;

    // A snapshot's file can replace the state only once.
    @Test
    void aSnapshotThatReplacesTheLogAsWellIsInstalledByTheCoreAlone() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        Node leader = cluster.leader();
        Node wrong = cluster.follower();
        wrong.crash();
        for (int i = 0; i < 20; i++) {
            leader.propose("w" + i, 1000);
            cluster.run(5);
        }
        cluster.run(TIMEOUT);
        leader.compactLog();
        assertThat(leader.status().firstLogIndex()).isGreaterThan(wrong.log.lastIndex() + 1);

        wrong.quarantine = "its state differs";
        wrong.start();
        cluster.run(20 * TIMEOUT);
        assertThat(wrong.copies).isEmpty();
        assertThat(wrong.state).isEqualTo(leader.state);
        assertThat(wrong.status().impediment()).isNull();
        assertThat(wrong.status().ready()).isTrue();
    }

    // Otherwise the older state would replace the newer one, and the next entry would not fit.
    @Test
    void aSnapshotOfTheLeaderWaitsUntilACopyIsInItsPlace() {
        SimulatedCluster cluster = new SimulatedCluster(3, 1);
        Node leader = cluster.leader();
        Node wrong = cluster.follower();
        leader.propose("w", 1000);
        cluster.run(TIMEOUT);
        wrong.crash();
        wrong.quarantine = "its state differs";
        wrong.start();
        cluster.run(TIMEOUT);
        ReplicaStatus before = wrong.status();
        SnapshotMetadata copy = new SnapshotMetadata(leader.confState(), before.lastApplied(), before.term());
        Message.InstallSnapshot message = new Message.InstallSnapshot(
                leader.member.raftId(), wrong.member.raftId(), before.term(), new Snapshot(copy, new byte[0]));
        wrong.core.frames.received(leader.member.raftId(), new Frame.Raft(message));
        cluster.run(1);
        assertThat(wrong.copies).containsExactly(copy); // still being installed

        cluster.isolate(wrong.member.raftId());
        for (int i = 0; i < 20; i++) {
            leader.propose("w" + i, 1000);
            cluster.run(5);
        }
        cluster.run(TIMEOUT);
        leader.compactLog();
        cluster.heal();
        cluster.run(20 * TIMEOUT);
        assertThat(wrong.status().firstLogIndex()).isEqualTo(before.firstLogIndex());

        wrong.core.stateReplaced();
        cluster.run(20 * TIMEOUT);
        assertThat(wrong.status().firstLogIndex()).isGreaterThan(copy.index());
        assertThat(wrong.state).isEqualTo(leader.state);
    }
}
