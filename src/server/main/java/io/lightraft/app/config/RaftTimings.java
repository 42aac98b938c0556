package io.lightraft.app.config;

/**
 * The {@code [raft]} block. {@link io.lightraft.node.api.ReplicaConfig} turns its times into ticks.
 *
 * @param logEntries how many entries stay in the log for lagging followers when it is compacted
 * @param verifyIntervalMs the time after which the nodes compare all content again; 0 for never
 */
public record RaftTimings(
        @Range int heartbeatIntervalMs,
        @Range int electionTimeoutMs,
        @Range int logEntries,
        @Range(min = 0) int verifyIntervalMs) {

    public static final RaftTimings DEFAULT = new RaftTimings(100, 1000, 20_000, 86_400_000);
}
