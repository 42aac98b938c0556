package io.lightraft.server.http.actuator;

import java.util.function.IntSupplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** {@code readers} in /actuator/health. Never DOWN, because the node keeps serving beside a stuck query. */
public record ReadersHealth(IntSupplier stuckQueries) implements HealthIndicator {

    @Override
    public Health health() {
        int stuck = stuckQueries.getAsInt();
        Health.Builder health = Health.up().withDetail("stuckQueries", stuck);
        if (stuck > 0) {
            health.withDetail(
                    "alarm",
                    "SQLite can't interrupt " + stuck + " of this node's queries, and each uses a core until it ends."
                            + " Restart the node to end them sooner.");
        }
        return health.build();
    }
}
