package io.lightraft.server.console;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.HealthVerdict;
import io.lightraft.node.api.LeaseReport;
import io.lightraft.node.api.NodeRole;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's report on itself, for the console of any node. It is sent as JSON, also between different releases: a field
 * that one side doesn't know is left out, or null.
 *
 * @param role null if a later release reports a role that this one doesn't know
 * @param health {@code UP}, {@code OUT_OF_SERVICE} while it can't serve, or {@code DOWN}, as in {@code
 *     /actuator/health}
 * @param problems everything that is wrong with the node, in words
 * @param writesPerSecond write requests per second from this node's clients; null until reports have been asked for
 *     over a second
 * @param slowestWritesMillis the 99th percentile of the durations of those writes; null if there were none
 * @param databaseBytes the database's file and its write-ahead log together
 * @param walBytes the write-ahead log alone
 * @param certificateDaysLeft the days until the first certificate expires; null if there is no certificate
 * @param unsavedSeconds the age of the oldest write that the backup lacks; null if there is none
 * @param commit see {@link BuildCommit}; null if the build had none
 * @param sqlite the version of its sqlite-jdbc
 * @param newestRules the newest version of the rules that it knows
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NodeReport(
        NodeId nodeId,
        @Nullable String version,

        @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL) @Nullable
        NodeRole role,

        long term,
        @Nullable NodeId leaderId,
        long commitIndex,
        long lastApplied,
        long lastLogIndex,
        String health,
        List<String> problems,
        @Nullable Double writesPerSecond,
        @Nullable Double slowestWritesMillis,
        long diskBytes,
        long diskFreeBytes,
        long databaseBytes,
        long walBytes,
        long logBytes,
        @Nullable Long certificateDaysLeft,
        @Nullable Double unsavedSeconds,
        LeaseReport readLease,
        @Nullable String commit,
        String sqlite,
        int newestRules) {

    boolean isUp() {
        return health.equals(HealthVerdict.State.UP.name());
    }

    boolean isDown() {
        return health.equals(HealthVerdict.State.DOWN.name());
    }
}
