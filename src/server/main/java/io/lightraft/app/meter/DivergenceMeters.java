package io.lightraft.app.meter;

import io.lightraft.node.health.Quarantine;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The metric for data that is damaged, or differs between nodes.
 *
 * @param ofNode gives null while the node is not running
 */
public record DivergenceMeters(Supplier<@Nullable Quarantine> ofNode) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("lightraft.data.wrong", this::wrongData)
                .description("1 while this node's database is damaged, or differs from another node's")
                .register(registry);
    }

    private int wrongData() {
        Quarantine quarantine = ofNode.get();
        return quarantine != null && quarantine.knowsOfWrongData() ? 1 : 0;
    }
}
