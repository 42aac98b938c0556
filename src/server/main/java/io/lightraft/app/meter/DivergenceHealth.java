package io.lightraft.app.meter;

import io.lightraft.node.health.Quarantine;
import io.lightraft.sql.connection.SqliteVersion;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** {@code divergence} in /actuator/health. DOWN in quarantine; a mere alarm, or an untested SQLite, is a detail. */
public final class DivergenceHealth implements HealthIndicator {

    private final Supplier<@Nullable Quarantine> ofNode;

    /** @param ofNode gives null while the node is not running */
    public DivergenceHealth(Supplier<@Nullable Quarantine> ofNode) {
        this.ofNode = ofNode;
    }

    @Override
    public Health health() {
        Quarantine quarantine = ofNode.get();
        String reason = quarantine == null ? null : quarantine.reason();
        String alarm = quarantine == null ? null : quarantine.alarm();
        Health.Builder health = reason == null ? Health.up() : Health.down().withDetail("reason", reason);
        SqliteVersion.warning().ifPresent(untested -> health.withDetail("sqlite", untested));
        return alarm == null
                ? health.build()
                : health.withDetail("alarm", alarm).build();
    }
}
