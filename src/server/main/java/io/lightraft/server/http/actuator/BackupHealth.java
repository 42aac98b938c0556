package io.lightraft.server.http.actuator;

import io.lightraft.backup.save.BackupStatus;
import io.lightraft.backup.save.ContinuousBackup;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** The continuous backup in /actuator/health. Never DOWN, because the node works just as well without a backup. */
public record BackupHealth(Supplier<@Nullable ContinuousBackup> backup) implements HealthIndicator {

    @Override
    public Health health() {
        ContinuousBackup running = backup.get();
        BackupStatus status = running == null ? null : running.status();
        Health.Builder health = Health.up();
        if (status != null) {
            health.withDetail("unsavedSeconds", status.unsavedSeconds());
            health.withDetails(status.alarms());
        }
        return health.build();
    }
}
