package io.lightraft.node.api;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far the log was committed when a read began.
 *
 * @param pending the commands up to {@code index} that this node may not have applied yet. A read that none of them
 *     affects has the same answer now as at that index
 */
public record ReadPoint(long index, List<Pending> pending) {
    /**
     * An entry that is committed, and not applied yet.
     *
     * @param command read-only; null if this release can't read the entry
     */
    public record Pending(long index, @Nullable ByteBuffer command) {}

    /** A read point that this node has reached. */
    public static ReadPoint applied(long index) {
        return new ReadPoint(index, List.of());
    }
}
