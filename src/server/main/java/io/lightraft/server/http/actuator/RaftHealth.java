package io.lightraft.server.http.actuator;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.HealthVerdict;
import io.lightraft.node.api.ReplicaStatus;
import org.springframework.boot.health.contributor.Health;

/** Derives the actuator's health from a node's status. The reasons are for people, and their wording may change. */
final class RaftHealth {

    private RaftHealth() {}

    /** Up unless a failure stopped the node: then only a restart, or a repair, helps. */
    static Health liveness(ReplicaStatus status) {
        HealthVerdict node = HealthVerdict.of(status);
        if (node.isDown()) {
            return builder(node).build();
        }
        Health.Builder health = Health.up().withDetail("role", status.role().name());
        if (status.impediment() != null) {
            health.withDetail("impediment", status.impediment());
        }
        if (status.clocks() != null) {
            health.withDetail("clocks", status.clocks());
        }
        return health.build();
    }

    /** Up when the node knows a leader and has caught up. Out of service means that waiting is enough. */
    static Health readiness(ReplicaStatus status) {
        Health.Builder health = builder(HealthVerdict.of(status));
        NodeId leaderId = status.leaderId();
        if (leaderId != null) {
            health.withDetail("leaderId", leaderId.index());
        }
        return health.withDetail("role", status.role().name())
                .withDetail("term", status.term())
                .withDetail("lastApplied", status.lastApplied())
                .withDetail("commitIndex", status.commitIndex())
                .build();
    }

    private static Health.Builder builder(HealthVerdict node) {
        Health.Builder health = Health.status(node.state().name());
        String reason = node.reason();
        return reason == null ? health : health.withDetail("reason", reason);
    }
}
