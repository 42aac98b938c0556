package io.lightraft.node.api;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An index that is at least as far as the log was committed when a read began. Under a read lease it can be further.
 *
 * @param pending the commands up to {@code index} that this node may not have applied yet. A read that none of them
 *     affects has the same answer now as at that index
 */
public record ReadPoint(long index, List<Pending> pending) {
    /**
     * An entry that is not applied yet. Unless it is committed, one of another term may replace it.
     *
     * @param command read-only; null if this release can't read the entry
     */
    public record Pending(long index, long term, @Nullable ByteBuffer command) {}

    /** A read point that this node has reached. */
    public static ReadPoint applied(long index) {
        return new ReadPoint(index, List.of());
    }
}
