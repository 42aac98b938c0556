package io.lightraft.server.http.actuator;

import io.lightraft.node.api.ReplicaStatus;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The actuator's beans about a node: {@code /actuator/raft} and its health. Needs a {@code Supplier<ReplicaStatus>}. */
@Configuration(proxyBeanMethods = false)
public class ActuatorConfiguration {

    private final Supplier<ReplicaStatus> status;

    public ActuatorConfiguration(Supplier<ReplicaStatus> status) {
        this.status = status;
    }

    @Bean
    RaftEndpoint raftEndpoint() {
        return new RaftEndpoint(status);
    }

    /** The {@code node} component of /actuator/health: liveness. */
    @Bean
    HealthIndicator nodeHealthIndicator() {
        return () -> RaftHealth.liveness(status.get());
    }

    /** The {@code raft} component of /actuator/health: readiness. */
    @Bean
    HealthIndicator raftHealthIndicator() {
        return () -> RaftHealth.readiness(status.get());
    }
}
