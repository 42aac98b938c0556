package io.lightraft.node.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.raft.api.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadHeartbeatsTests {

    private final List<String> sent = new ArrayList<>();
    private final ReadHeartbeats heartbeats =
            new ReadHeartbeats(message -> sent.add(((Message.Heartbeat) message).context() + " to " + message.to()));

    private void broadcast(String context) {
        heartbeats.send(new Message.Heartbeat(1, 2, 1, 0, context));
        heartbeats.send(new Message.Heartbeat(1, 3, 1, 0, context));
    }

    private void confirm(String context, long peer) {
        heartbeats.received(new Message.HeartbeatResponse(peer, 1, 1, context));
        heartbeats.confirmed();
    }

    @BeforeEach
    void letPeer2ConfirmTheFirstRound() {
        broadcast("a");
        assertThat(sent).containsExactly("a to 2", "a to 3");
        confirm("a", 2);
        sent.clear();
    }

    @Test
    void theOtherPeerGetsOnlyTheLatestRoundWithTheNextTick() {
        broadcast("b");
        broadcast("c");
        assertThat(sent).containsExactly("b to 2", "c to 2");

        heartbeats.tick();
        heartbeats.tick();

        assertThat(sent).containsExactly("b to 2", "c to 2", "c to 3");
    }

    @Test
    void aPeerThatAnswersFirstTakesOver() {
        broadcast("b");
        heartbeats.tick();
        confirm("b", 3);

        broadcast("c");

        assertThat(sent).containsExactly("b to 2", "b to 3", "c to 3");
    }

    @Test
    void ifNobodyHasAnsweredTheLatestRoundAllGetTheNext() {
        broadcast("b");
        broadcast("c");
        confirm("b", 2);
        sent.clear();

        broadcast("d");
        heartbeats.tick();

        assertThat(sent).containsExactly("d to 2", "d to 3");
    }

    @Test
    void aHeartbeatWithoutAReadIsNeverHeld() {
        broadcast("");

        assertThat(sent).containsExactly(" to 2", " to 3");
    }
}
