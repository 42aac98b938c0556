package io.lightraft.jdbc.transaction;

import io.lightraft.jdbc.hrana.ClusterAddress.Host;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Guesses from its first query whether a READ COMMITTED transaction will write or lock, so that a new connection can begin
 * it at the leader. A wrong guess costs only time. Shared by all connections to a cluster, and thread-safe.
 */
public final class WriteForecast {

    private static final int MAX_QUERIES = 1_000;
    private static final Map<Set<Host>, WriteForecast> CLUSTERS = new ConcurrentHashMap<>();

    /** The hashes of the queries whose last transaction has written. A query may be megabytes long. */
    private final Set<Integer> followedByWrite = ConcurrentHashMap.newKeySet();

    private WriteForecast() {}

    public static WriteForecast of(List<Host> cluster) {
        return CLUSTERS.computeIfAbsent(Set.copyOf(cluster), hosts -> new WriteForecast());
    }

    public boolean expectsWrite(String firstQuery) {
        return followedByWrite.contains(firstQuery.hashCode());
    }

    /** Notes what a transaction that began with this query has done. */
    public void learn(String firstQuery, boolean hasWritten) {
        if (!hasWritten) {
            followedByWrite.remove(firstQuery.hashCode());
        } else if (followedByWrite.add(firstQuery.hashCode()) && followedByWrite.size() > MAX_QUERIES) {
            followedByWrite.clear();
        }
    }
}
