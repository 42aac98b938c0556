package io.lightraft.node.api.state;

import io.lightraft.common.ContentDigest;
import io.lightraft.common.DroppedWrites;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Hashes of a state machine's state, by which replicas are compared. Thread-safe. */
public interface StateHashes {

    /** The hashes of a state machine that has none. */
    StateHashes NONE = new StateHashes() {
        @Override
        public String engine() {
            return "";
        }

        @Override
        public @Nullable String runningHash(long index) {
            return null;
        }

        @Override
        public void onContent(BiConsumer<Long, ContentDigest> listener) {}
    };

    /**
     * Identifies the database release and the kind of processor. A node with a different engine may compute different
     * results.
     */
    String engine();

    /** The hash of what all entries up to this one did; null when it is not applied yet, or was applied too long ago. */
    @Nullable
    String runningHash(long index);

    /**
     * The writes up to this entry that had no effect here. Known at least for the indexes of the {@link #runningHash} and
     * of the latest content hashes.
     */
    default Optional<DroppedWrites> droppedWrites(long index) {
        return Optional.of(DroppedWrites.NONE);
    }

    /**
     * Sets the listener for content hashes.
     *
     * @param listener gets an index and the hash of all content as of that index, on a thread of the state machine
     */
    void onContent(BiConsumer<Long, ContentDigest> listener);

    /** Returns the check that finds damage without a comparison. */
    default StateDamage damage() {
        return StateDamage.NONE;
    }

    /** Returns the command that makes every node hash its content; empty if there is none. */
    default byte[] contentCommand() {
        return new byte[0];
    }
}
