package io.lightraft.app.meter;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThreadMetersTests {

    @Test
    void theyHaveTheNamesAndTagsOfMicrometersOwn() {
        assertThat(idsOf(new ThreadMeters())).containsExactlyInAnyOrderElementsOf(idsOf(new JvmThreadMetrics()));
    }

    @Test
    void threadsAreCountedByTheirState() {
        MeterRegistry registry = registryWith(new ThreadMeters());

        assertThat(threadsIn(registry, "runnable")).isPositive();
        assertThat(threadsIn(registry, "waiting")).as("the JVM's finalizer").isPositive();
    }

    private static double threadsIn(MeterRegistry registry, String state) {
        return registry.get("jvm.threads.states").tag("state", state).gauge().value();
    }

    private static List<Meter.Id> idsOf(MeterBinder meters) {
        return registryWith(meters).getMeters().stream().map(Meter::getId).toList();
    }

    private static MeterRegistry registryWith(MeterBinder meters) {
        MeterRegistry registry = new SimpleMeterRegistry();
        meters.bindTo(registry);
        return registry;
    }
}
