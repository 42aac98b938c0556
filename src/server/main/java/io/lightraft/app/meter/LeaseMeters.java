package io.lightraft.app.meter;

import io.lightraft.node.api.LeaseReport;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.Supplier;

/** Metrics of a node's read lease, and of the reads that it saves a round trip. */
public final class LeaseMeters implements MeterBinder {

    private final Supplier<LeaseReport> lease;

    public LeaseMeters(Supplier<LeaseReport> lease) {
        this.lease = lease;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder(
                        "lightraft.read.lease.held",
                        this,
                        meters -> meters.lease.get().held() ? 1 : 0)
                .description("1 if the node holds a read lease")
                .register(registry);
        FunctionCounter.builder(
                        "lightraft.reads", this, meters -> meters.lease.get().reads())
                .description("Number of linearizable reads on this node")
                .register(registry);
        FunctionCounter.builder(
                        "lightraft.reads.remote",
                        this,
                        meters -> meters.lease.get().remoteReads())
                .description("Number of linearizable reads that had to ask another node")
                .register(registry);
    }
}
