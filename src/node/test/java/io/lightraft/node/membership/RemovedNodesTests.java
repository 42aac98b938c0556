package io.lightraft.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.SimulatedLog;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftConfig;
import io.lightraft.raft.api.RaftListener;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * A node that doesn't know it was removed is told so when it asks for a vote. In these tests node 1 of three has
 * applied 4 entries.
 */
class RemovedNodesTests {

    private final List<String> sent = new ArrayList<>();

    private final RemovedNodes.Effects effects = new RemovedNodes.Effects() {
        @Override
        public void send(long to, Frame frame) {
            sent.add(to + " " + frame);
        }

        @Override
        public void removed(boolean removed) {
            sent.add(removed ? "removed" : "member");
        }
    };

    private final Raft raft = raftWith(4);
    private long admittedBy;
    private final RemovedNodes removedNodes = new RemovedNodes(raft, () -> admittedBy, effects);

    private static Raft raftWith(long lastIndex) {
        return raftWith(lastIndex, List.of(1L, 2L, 3L));
    }

    private static Raft raftWith(long lastIndex, List<Long> voters) {
        SimulatedLog log = new SimulatedLog();
        log.write(
                new HardState(1, 0, 4),
                LongStream.rangeClosed(1, lastIndex)
                        .mapToObj(index -> Entry.empty(1, index))
                        .toList());
        return new Raft(RaftConfig.production(1, 10, 1, 4, ConfState.ofVoters(voters), 1), log, RaftListener.NONE);
    }

    @Test
    void aNodeThatAsksForAVoteAndIsNoMemberIsToldSo() {
        removedNodes.received(9, new Message.RequestPreVote(9, 1, 2, 1, 1));
        removedNodes.received(9, new Message.RequestVote(9, 1, 2, 1, 1, false));
        removedNodes.received(2, new Message.RequestPreVote(2, 1, 2, 1, 1));
        removedNodes.received(9, new Message.Heartbeat(9, 1, 1, 0, ""));
        assertThat(sent).containsExactly("9 NotMember[index=4]", "9 NotMember[index=4]");
    }

    @Test
    void aNodeThatIsToldSoStopsCampaigning() {
        assertThat(removedNodes.isRemoved()).isFalse();
        removedNodes.notMember(4);
        removedNodes.tick();
        assertThat(removedNodes.isRemoved()).isTrue();
        assertThat(removedNodes.mayNotCampaign()).isTrue();
    }

    @Test
    void aRemovalAndAReturnAreReportedOnce() {
        removedNodes.tick();
        removedNodes.notMember(4);
        removedNodes.tick();
        removedNodes.tick();
        raft.step(new Message.Heartbeat(2, 1, 2, 0, ""));
        removedNodes.tick();
        assertThat(sent).containsExactly("removed", "member");
    }

    /** A joining node first gets a snapshot in which it is not a member yet. */
    @Test
    void aNodeThatIsBeingAddedWasNotRemoved() {
        RemovedNodes added = new RemovedNodes(raftWith(4, List.of(2L, 3L)), () -> admittedBy, effects);
        admittedBy = 5;
        added.tick();
        assertThat(added.isRemoved()).isFalse();
        admittedBy = 4;
        added.tick();
        assertThat(added.isRemoved()).isTrue();
        assertThat(sent).containsExactly("removed");
    }

    @Test
    void aNodeWithoutDataWasNotRemoved() {
        Raft blank =
                new Raft(RaftConfig.production(1, 10, 1, 0, ConfState.EMPTY, 1), new SimulatedLog(), RaftListener.NONE);
        new RemovedNodes(blank, () -> 0, effects).tick();
        assertThat(sent).isEmpty();
    }

    @Test
    void aMemberThatHasAppliedLessIsNotBelieved() {
        removedNodes.notMember(3);
        assertThat(removedNodes.isRemoved()).isFalse();
    }

    @Test
    void aNodeWithALongerLogMayCampaignAsItMayKnowThatItWasAddedAgain() {
        RemovedNodes further = new RemovedNodes(raftWith(7), () -> 0, effects);
        further.notMember(6);
        assertThat(further.isRemoved()).isTrue();
        assertThat(further.mayNotCampaign()).isFalse();
        further.notMember(7);
        assertThat(further.mayNotCampaign()).isTrue();
    }

    @Test
    void aNodeThatHearsFromALeaderIsAMember() {
        removedNodes.notMember(5);
        raft.step(new Message.Heartbeat(2, 1, 2, 0, ""));
        removedNodes.tick();
        assertThat(removedNodes.isRemoved()).isFalse();
        removedNodes.notMember(6);
        assertThat(removedNodes.isRemoved()).isFalse();
    }
}
