package io.lightraft.node.poison;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import io.lightraft.node.SimulatedLog;
import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.node.health.ClockSkewDetector;
import io.lightraft.node.health.NodeHealth;
import io.lightraft.node.health.PeerContacts;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.Frame.Fate;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.RaftConfig;
import io.lightraft.raft.api.RaftListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 3 is stuck at an entry that nodes 1 and 2 haven't reached, and there has long been no leader. */
class FateAnswersTests {

    private static final int TICK_MILLIS = 20;
    private static final int ELECTION_TICKS = 10;
    private static final long STUCK_NODE = 3;
    private static final Frame.EntryFate GIVEN_UP = new Frame.EntryFate(2, Fate.GIVEN_UP, false, List.of());

    private record Sent(long from, long to, Frame.EntryFate report) {}

    private final Deque<Sent> network = new ArrayDeque<>();
    private final Map<Long, PoisonEntry> nodes = Map.of(1L, node(1), 2L, node(2));

    @BeforeEach
    void waitForALeaderInVain() {
        passSeconds(2);
    }

    @Test
    void theirAnswersDoNotCauseAnswersWithoutEnd() {
        assertThat(deliver(new Sent(STUCK_NODE, 1, GIVEN_UP)))
                .contains(new Sent(1, STUCK_NODE, GIVEN_UP), new Sent(2, STUCK_NODE, GIVEN_UP));
    }

    @Test
    void aReportThatIsRepeatedIsAnsweredAgain() {
        deliver(new Sent(STUCK_NODE, 1, GIVEN_UP));
        passSeconds(1);

        assertThat(deliver(new Sent(STUCK_NODE, 1, GIVEN_UP))).contains(new Sent(1, STUCK_NODE, GIVEN_UP));
    }

    /** Returns all frames that follow from one. */
    private List<Sent> deliver(Sent first) {
        List<Sent> all = new ArrayList<>();
        for (Sent next = first; next != null; next = network.poll()) {
            all.add(next);
            assertThat(all).hasSizeLessThan(30);
            if (next.to != STUCK_NODE) {
                nodes.get(next.to).received(next.from, next.report);
            }
        }
        return all;
    }

    private void passSeconds(int seconds) {
        for (int tick = 0; tick < seconds * 1_000 / TICK_MILLIS; tick++) {
            nodes.values().forEach(PoisonEntry::tick);
        }
    }

    private PoisonEntry node(long id) {
        SimulatedLog log = new SimulatedLog();
        log.write(new HardState(1, 0, 1), List.of(Entry.empty(1, 1)));
        ConfState members = ConfState.ofVoters(List.of(1L, 2L, STUCK_NODE));
        Raft raft = new Raft(RaftConfig.production(id, ELECTION_TICKS, 1, 1, members, 1), log, RaftListener.NONE);
        PeerContacts contacts = new PeerContacts();
        NodeHealth.Effects noPeers = (to, frame) -> {};
        ReplicaConfig config = new ReplicaConfig(NodeId.ofRaftId(id), List.of(), TICK_MILLIS, 1, ELECTION_TICKS, 1000);
        NodeHealth health =
                new NodeHealth(raft, config, () -> null, contacts, new ClockSkewDetector(raft, noPeers), noPeers);
        PoisonEntry.Effects effects = new PoisonEntry.Effects() {
            @Override
            public void send(long to, Frame frame) {
                network.add(new Sent(id, to, (Frame.EntryFate) frame));
            }

            @Override
            public void giveUp(long index, String reason, boolean ordered) {
                nodes.get(id).onStuck(new StuckEntry(index, reason, StuckEntry.Remedy.GIVEN_UP_AHEAD));
            }
        };
        return new PoisonEntry(raft, contacts, health, () -> null, effects, TICK_MILLIS, ELECTION_TICKS);
    }
}
