package io.lightraft.node.health;

import io.lightraft.node.transport.frame.Frame;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Tracks which of each peer's proposals have arrived here. A leader's replies don't tell a follower that, as they may
 * wait for a transaction's write lock.
 */
final class ArrivedProposals {

    private record Arrived(UUID incarnation, long term, long number) {}

    private final Map<Long, Arrived> peers = new HashMap<>();

    void received(long peer, Frame.Proposals frame) {
        Arrived before = peers.get(peer);
        boolean continues = before != null
                && before.term() == frame.term()
                && before.incarnation().equals(frame.incarnation());
        long number = Math.max(frame.settled(), continues ? arrivedUpTo(peer, frame.term()) : 0);
        if (frame.firstNumber() <= number + 1) {
            number = Math.max(number, frame.firstNumber() + frame.commands().size() - 1);
        }
        peers.put(peer, new Arrived(frame.incarnation(), frame.term(), number));
    }

    /** Returns the number up to which a peer's proposals of a term have arrived without a gap. */
    long arrivedUpTo(long peer, long term) {
        Arrived arrived = peers.get(peer);
        return arrived != null && arrived.term() == term ? arrived.number() : 0;
    }
}
