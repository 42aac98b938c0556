package io.lightraft.app.meter;

import io.lightraft.common.DurationStats;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import java.util.concurrent.TimeUnit;

/**
 * Publishes {@link DurationStats} as three metrics: {@code NAME_seconds_count}, {@code NAME_seconds_sum}, {@code
 * NAME_max_seconds}.
 */
record Timers(MeterRegistry registry) {

    void show(String name, Tags tags, String description, DurationStats durations) {
        FunctionTimer.builder(name, durations, DurationStats::count, DurationStats::totalNanos, TimeUnit.NANOSECONDS)
                .tags(tags)
                .description(description)
                .register(registry);
        TimeGauge.builder(name + ".max", durations, TimeUnit.NANOSECONDS, DurationStats::longestNanos)
                .tags(tags)
                .description(description + " (maximum over the last one to two minutes)")
                .register(registry);
    }
}
