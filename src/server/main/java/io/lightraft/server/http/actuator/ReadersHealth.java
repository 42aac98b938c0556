package io.lightraft.server.http.actuator;

import io.lightraft.sql.watchdog.Watchdog;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** {@code readers} in /actuator/health. Never DOWN, because the node keeps serving beside a stuck or long query. */
public record ReadersHealth(Supplier<Optional<Watchdog>> watchdog) implements HealthIndicator {

    @Override
    public Health health() {
        Optional<Watchdog> running = watchdog.get();
        int stuck = running.map(Watchdog::stuckCount).orElse(0);
        Health.Builder health = Health.up().withDetail("stuckQueries", stuck);
        if (stuck > 0) {
            health.withDetail(
                    "alarm",
                    "SQLite can't interrupt " + stuck + " of this node's queries, and each uses a core until it ends."
                            + " Restart the node to end them sooner.");
        }
        running.flatMap(one -> one.wal().alarm()).ifPresent(alarm -> health.withDetail("longRead", alarm));
        return health.build();
    }
}
