package io.lightraft.app.meter;

import io.lightraft.backup.save.BackupStatus;
import io.lightraft.backup.save.ContinuousBackup;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Metrics of the continuous backup: how far behind it is, and its problems. The leader has values; other nodes have
 * them only when no leader reports to them.
 *
 * @param backup supplies null while the node is not running
 */
public record BackupMeters(Supplier<@Nullable ContinuousBackup> backup) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        gauge(
                registry,
                "lightraft.backup.unsaved",
                "seconds",
                "Age of the oldest write that is not backed up yet",
                BackupStatus::unsavedSeconds);
        gauge(
                registry,
                "lightraft.backup.proven.age",
                "seconds",
                "Time since the backup was last verified by a restore, or since backups began",
                status -> age(status.unprovenSince()));
        gauge(
                registry,
                "lightraft.backup.problems",
                null,
                "Number of backup problems; the health endpoint describes them",
                status -> status.problems().size());
    }

    private void gauge(
            MeterRegistry registry,
            String name,
            @Nullable String unit,
            String description,
            ToDoubleFunction<BackupStatus> value) {
        Gauge.builder(name, () -> {
                    ContinuousBackup running = backup.get();
                    BackupStatus status = running != null && running.shouldRaiseAlarms() ? running.status() : null;
                    return status == null ? Double.NaN : value.applyAsDouble(status);
                })
                .baseUnit(unit)
                .description(description)
                .register(registry);
    }

    private static double age(@Nullable Instant since) {
        return since == null
                ? Double.NaN
                : Duration.between(since, Instant.now()).toSeconds();
    }
}
