package io.lightraft.node.membership;

import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/** Tells the transport which nodes to have streams with, whenever the {@link Members} change. Owned by the raft loop. */
public final class PeerStreams {

    public interface Effects {

        /**
         * Opens streams to these nodes, and closes those to all others.
         *
         * @param rpcAddresses by raft id, this node's own included
         */
        default void peers(Map<Long, String> rpcAddresses) {}
    }

    private final Members members;
    private final Effects effects;
    private final LongConsumer unreachable;
    private final LongPredicate isConnected;
    private final int timeoutTicks;
    private int ticks;
    private Map<Long, String> last = Map.of();

    /**
     * Opens the streams to the current peers.
     *
     * @param unreachable called for each peer whose streams this class closes, as the transport does not report these
     * @param isConnected whether a node is connected; also true for this node itself
     * @param timeoutTicks how long one address of a member is tried before the other one
     */
    public PeerStreams(
            Members members, Effects effects, LongConsumer unreachable, LongPredicate isConnected, int timeoutTicks) {
        this.members = members;
        this.effects = effects;
        this.unreachable = unreachable;
        this.isConnected = isConnected;
        this.timeoutTicks = timeoutTicks;
        update();
    }

    public void tick() {
        if (++ticks % timeoutTicks == 0) {
            members.switchUnreachableAddresses(isConnected);
            update();
        }
    }

    /** Updates the streams after the members or their addresses have changed. */
    public void update() {
        Map<Long, String> now = members.peers();
        if (now.equals(last)) {
            return;
        }
        last.forEach((id, address) -> {
            if (!Objects.equals(now.get(id), address)) {
                unreachable.accept(id);
            }
        });
        last = now;
        effects.peers(now);
    }
}
