package io.lightraft.node.transport.peer;

import io.lightraft.common.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers calls from nodes that use this cluster's name but have another cluster's data, to warn operators. The nodes
 * refuse each other, but clients may write to both clusters. Thread-safe.
 */
public final class OtherClusters {

    /** How long a call is remembered. A running node calls again much sooner. */
    private static final long CALL_LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final LongSupplier nanoTime;
    private final Map<Long, Long> lastCalls = new ConcurrentSkipListMap<>();

    /** Creates an instance that reads the time from a clock like {@link System#nanoTime}. */
    public OtherClusters(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Notes that the node with this raft id has called, and has the data of another cluster. */
    public void called(long raftId) {
        lastCalls.put(raftId, nanoTime.getAsLong());
    }

    /** Notes that the node with this raft id has called, and has this cluster's data or no data. */
    public void calledFromOwnCluster(long raftId) {
        lastCalls.remove(raftId);
    }

    /** The warning for operators; null when there is none. */
    public @Nullable String alarm() {
        long now = nanoTime.getAsLong();
        lastCalls.values().removeIf(last -> now - last > CALL_LIFETIME_NANOS);
        return lastCalls.isEmpty()
                ? null
                : NodeId.namesOfRaftIds(lastCalls.keySet())
                        + ": data from a different cluster, whose writes this node does not have. Inspect both"
                        + " databases before you delete either (docs/members.md)";
    }
}
