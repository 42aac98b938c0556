package io.lightraft.app.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Metrics of calls from other nodes: whether one of them has data of another cluster.
 *
 * @param otherClusters supplies the alarm about such a node, or null if there is none
 */
public record TransportMeters(Supplier<@Nullable String> otherClusters) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("lightraft.other.clusters", () -> otherClusters.get() == null ? 0 : 1)
                .description("1 while a node with another cluster's data is trying to act as a member of this one")
                .register(registry);
    }
}
