package io.lightraft.app.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import java.util.Arrays;
import java.util.Locale;

/**
 * Micrometer's metrics of threads, but with their states counted in another way. It uses {@code getThreadInfo}, during
 * which no thread can end. If hundreds want to, they keep the lock that this call needs, and the JVM can then hardly
 * start a thread for minutes.
 */
public final class ThreadMeters extends JvmThreadMetrics {

    private static final String STATES = "jvm.threads.states";

    @Override
    public void bindTo(MeterRegistry registry) {
        super.bindTo(registry);
        registry.find(STATES).gauges().forEach(registry::remove);
        for (Thread.State state : Thread.State.values()) {
            Gauge.builder(STATES, () -> count(state))
                    .tag("state", state.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .description("The current number of threads")
                    .baseUnit(BaseUnits.THREADS)
                    .register(registry);
        }
    }

    private static long count(Thread.State state) {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[2 * root.activeCount()]; // more may start meanwhile
        return Arrays.stream(threads, 0, root.enumerate(threads))
                .filter(thread -> thread.getState() == state)
                .count();
    }
}
