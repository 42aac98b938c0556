package io.lightraft.node.health;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameSender;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.SnapshotMetadata;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the wrong state of a node in quarantine by a copy of the leader's. The node's log, term and vote are right and
 * stay as they are:
 *
 * <pre>
 *   log      ... 90 ............ 120 ............ 150
 *   state    applied to 90, wrong                        1. stop applying, and ask the leader for a copy
 *   copy                         applied to 120          2. wait until the log has entry 120 on disk, committed
 *   state                        applied to 120          3. replace the state by the copy
 *                                                        4. apply 121 and all that follows
 * </pre>
 *
 * A node that can't apply an entry gets a copy in the same way, from any member that has applied it. Owned by the raft loop.
 */
public final class Healing {

    public interface Effects extends FrameSender {

        /**
         * Sends a peer a copy of this node's state, as of {@code leastIndex} or later, unless one is already being
         * sent.
         */
        default void copyState(long to, long term, long leastIndex) {}

        /** Replaces this node's state by a copy that was received, and then calls {@link #replaced}. */
        default void replaceState(SnapshotMetadata copy) {}
    }

    private static final int REQUEST_MILLIS = 1_000;

    /**
     * The pause after a copy was installed. A node whose state goes wrong again and again must not keep the leader
     * busy.
     */
    private static final int PAUSE_MILLIS = 30_000;

    /**
     * A request for another member's state. This node's own state may be right, if it just can't apply the next entry.
     */
    public record CopyRequest(long from, long leastIndex) {}

    private final Raft raft;
    private final Supplier<@Nullable String> quarantine;
    private final Supplier<@Nullable CopyRequest> wanted;
    private final BooleanSupplier isStuck;

    /** The followers that were asked for a copy. A snapshot from one of them does not mean that it leads. */
    private final Set<Long> askedFollowers = new HashSet<>();

    private final Effects effects;
    private final int requestTicks;
    private final int pauseTicks;
    private int ticksToRequest;
    private boolean applyingPaused;
    private boolean replacing;

    /** A copy that was received and not used yet. */
    private @Nullable SnapshotMetadata arrived;

    /**
     * Creates an instance that is idle until a copy is needed.
     *
     * @param quarantine why this node is in quarantine; null when it is not
     * @param wanted the copy that is needed for a reason other than quarantine, or null. Applying is already paused
     *     while there is one
     * @param isStuck whether applying must stay paused when a quarantine ends without a copy
     */
    public Healing(
            Raft raft,
            Supplier<@Nullable String> quarantine,
            Supplier<@Nullable CopyRequest> wanted,
            BooleanSupplier isStuck,
            Effects effects,
            int tickMillis) {
        this.raft = raft;
        this.quarantine = quarantine;
        this.wanted = wanted;
        this.isStuck = isStuck;
        this.effects = effects;
        requestTicks = Math.max(1, REQUEST_MILLIS / tickMillis);
        pauseTicks = Math.max(1, PAUSE_MILLIS / tickMillis);
    }

    /**
     * Asks for a copy when one is needed. Applying is paused first, or the state would get ahead of the copy. Call it
     * every tick.
     */
    public void tick() {
        boolean quarantined = quarantine.get() != null;
        ticksToRequest = Math.max(0, ticksToRequest - 1);
        if (quarantined != applyingPaused && !replacing) {
            applyingPaused = quarantined;
            ticksToRequest = Math.max(ticksToRequest, requestTicks); // the running batch is applied by then
            raft.pauseApplying(quarantined || isStuck.getAsBoolean());
        }
        CopyRequest copy = quarantined ? new CopyRequest(raft.leaderId(), raft.appliedIndex()) : wanted.get();
        if (copy == null || copy.from() == 0 || copy.from() == raft.id() || replacing || ticksToRequest > 0) {
            return;
        }
        ticksToRequest = requestTicks;
        if (copy.from() != raft.leaderId()) {
            askedFollowers.add(copy.from());
        }
        effects.send(copy.from(), new Frame.StateWanted(copy.leastIndex()));
    }

    /**
     * Whether the copy comes from a follower. The core must not get such a message, as it would take the sender for its
     * leader.
     */
    public boolean isOfFollower(Message.InstallSnapshot copy) {
        return copy.from() != raft.leaderId() && askedFollowers.contains(copy.from());
    }

    /**
     * Whether the state is being replaced by a copy right now. No newer snapshot may be installed until that is done.
     */
    public boolean isReplacing() {
        return replacing;
    }

    private boolean isNeeded() {
        return quarantine.get() != null || wanted.get() != null;
    }

    /** Handles a peer's request for a copy of this node's state, as of {@code leastIndex} or later. */
    public void requested(long peer, long leastIndex) {
        if (quarantine.get() == null && raft.appliedIndex() >= leastIndex) {
            effects.copyState(peer, raft.term(), leastIndex);
        }
    }

    /**
     * Remembers a received snapshot, if a copy is needed. The core gets it too, and installs it if the log is shorter.
     */
    public void arrived(Message.InstallSnapshot message) {
        if (isNeeded()) {
            arrived = message.snapshot().metadata();
        }
    }

    /**
     * Replaces the state by the received copy, once the log has caught up with it. Call it in every turn of the loop.
     */
    public void replaceStateIfReady() {
        SnapshotMetadata copy = arrived;
        if (copy == null || replacing) {
            return;
        }
        if (!isNeeded()) {
            arrived = null; // the core has installed it
        } else if (copy.index() < raft.appliedIndex()) {
            arrived = null; // older than this node's state; another one will be requested
        } else if ((applyingPaused || wanted.get() != null) && raft.canReplaceStateAt(copy.index(), copy.term())) {
            arrived = null;
            replacing = true;
            effects.replaceState(copy);
        }
    }

    /** Resumes applying when {@link Effects#replaceState} has finished. The caller has lifted the quarantine. */
    public void replaced() {
        replacing = false;
        ticksToRequest = applyingPaused ? pauseTicks : 0;
        applyingPaused = false;
        raft.pauseApplying(false);
    }
}
