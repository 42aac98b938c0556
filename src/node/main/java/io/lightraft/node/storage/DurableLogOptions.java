package io.lightraft.node.storage;

/**
 * Sizes of the durable log.
 *
 * @param segmentBytes the size of a segment file; a larger batch gets a segment of its own size
 * @param cacheBytes how many bytes of the newest entries stay in memory. The same amount again is kept of older entries
 *     that were loaded for lagging followers
 * @param loadBytes how many bytes one load from disk reads
 * @param batchBytes a batch that has grown past this size is made durable without waiting for {@code sync()}
 */
public record DurableLogOptions(long segmentBytes, long cacheBytes, long loadBytes, long batchBytes) {

    private static final long MIB = 1 << 20;

    public static final DurableLogOptions DEFAULTS = new DurableLogOptions(16 * MIB, 32 * MIB, 2 * MIB, 64 * MIB);

    public DurableLogOptions {
        if (segmentBytes < 8192) {
            throw new IllegalArgumentException("segmentBytes must be at least 8192, not " + segmentBytes);
        }
        if (cacheBytes < 0 || loadBytes < 1) {
            throw new IllegalArgumentException("cacheBytes and loadBytes must be positive");
        }
        if (batchBytes < 1 || batchBytes > 512 * MIB) {
            throw new IllegalArgumentException("batchBytes must be between 1 and 512 MiB, not " + batchBytes);
        }
    }

    public DurableLogOptions withSegmentBytes(long bytes) {
        return new DurableLogOptions(bytes, cacheBytes, loadBytes, batchBytes);
    }

    public DurableLogOptions withCacheBytes(long bytes) {
        return new DurableLogOptions(segmentBytes, bytes, loadBytes, batchBytes);
    }
}
