package io.lightraft.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import io.lightraft.node.SimulatedLog;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftConfig;
import io.lightraft.raft.api.RaftListener;
import io.lightraft.raft.api.Snapshot;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** In these tests one tick stands for a day. */
class NodeHealthTests {

    private static final int DAY_MILLIS = (int) Duration.ofDays(1).toMillis();

    private final Raft raft =
            new Raft(RaftConfig.production(1, 10, 1, 0, ConfState.EMPTY, 1), new SimulatedLog(), RaftListener.NONE);
    private final PeerContacts contacts = new PeerContacts();
    private final NodeHealth.Effects noPeers = (to, frame) -> {};
    private final NodeHealth health = new NodeHealth(
            raft,
            new ReplicaConfig(NodeId.of(0), List.of(), DAY_MILLIS, 1, 10, 1000),
            () -> null,
            contacts,
            new ClockSkewDetector(raft, noPeers),
            noPeers);

    @Test
    void aStandstillOfWeeksIsStillALongOne() {
        health.setStuckReason("entry 7 can't be applied");
        for (int day = 1; day <= 60; day++) {
            health.tick(0, 0);
            assertThat(health.isLongStandstill()).as("on day %d", day).isTrue();
        }
    }

    @Test
    void aDiskThatHangsForWeeksIsReportedWithTheRightTime() {
        Message answer = new Message.StorageAppendResponse(Message.APPEND_THREAD, 1, 1, 1, 1, Snapshot.EMPTY);
        health.handedOut(new Message.StorageAppend(
                1, Message.APPEND_THREAD, 1, HardState.EMPTY, List.of(), Snapshot.EMPTY, List.of(answer)));
        for (int day = 1; day <= 30; day++) {
            health.tick(0, 0);
        }
        assertThat(health.impediment()).isEqualTo("the disk has not responded for 2592000000 ms");
    }
}
