package io.lightraft.node.snapshot;

/**
 * How much of the applied log is kept, so that a lagging follower can catch up without a snapshot. The log is compacted
 * when it reaches 1.5 times this size.
 *
 * @param entries the entries that a compaction keeps
 * @param bytes the bytes of commands that a compaction keeps, if these are fewer entries
 * @param pinnedEntries the most entries kept for a follower that catches up after a snapshot: minutes of full load
 * @param pinnedBytes the most bytes of commands kept for such a follower. One that needs more is slower than the
 *     writes, and would never catch up
 * @param unsavedBytes the most bytes of commands kept for a backup whose destination is unreachable
 */
public record LogRetention(long entries, long bytes, long pinnedEntries, long pinnedBytes, long unsavedBytes) {

    public static LogRetention ofEntries(long entries) {
        return new LogRetention(entries, 64L << 20, 2_000_000, 4L << 30, 1L << 30);
    }
}
