package io.lightraft.app.meter;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.RepeatedTask;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.feed.read.FeedReport;
import io.lightraft.sql.feed.read.FeedReport.Consumer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Metrics of the change feed and its consumers. Consumers come and go, and gauges can't be added during a scrape, so a
 * thread reads them from this node's file once a second.
 */
public final class FeedMeters implements MeterBinder, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(FeedMeters.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Supplier<@Nullable ChangeFeed> feed;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("change-feed-meters"));

    private volatile long bytes;
    private volatile Map<String, Consumer> consumers = Map.of();

    /** @param feed supplies null while the node is not running */
    public FeedMeters(Supplier<@Nullable ChangeFeed> feed) {
        this.feed = feed;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("lightraft.changes.size", () -> bytes)
                .baseUnit("bytes")
                .description("Size of the change feed; changeBytes is its limit")
                .register(registry);
        Gauge.builder("lightraft.changes.readers", this::readers)
                .description("Clients that are streaming or waiting for changes on this node")
                .register(registry);
        MultiGauge lag = MultiGauge.builder("lightraft.changes.consumer.lag")
                .description("Changes that the consumer has not processed yet, in all watched tables")
                .register(registry);
        MultiGauge delay = MultiGauge.builder("lightraft.changes.consumer.lag.seconds")
                .description("Age of the oldest change that the consumer has not processed yet")
                .register(registry);
        MultiGauge lost = MultiGauge.builder("lightraft.changes.consumer.lost")
                .description("1 if changes were deleted from the feed before the consumer read them")
                .register(registry);
        Runnable update = () -> {
            read();
            show(lag, Consumer::lag);
            show(delay, Consumer::lagSeconds);
            show(lost, consumer -> consumer.lost() ? 1 : 0);
        };
        RepeatedTask.start(thread, update, 0, PERIOD.toMillis());
    }

    private int readers() {
        ChangeFeed running = feed.get();
        return running == null ? 0 : running.waitingReaders();
    }

    private void read() {
        ChangeFeed running = feed.get();
        if (running == null) {
            return;
        }
        try {
            FeedReport report = running.localReport(PERIOD);
            bytes = report.bytes();
            consumers = report.consumers().stream().collect(Collectors.toMap(Consumer::name, Function.identity()));
        } catch (ReplicaException e) {
            log.debug("Can't refresh the change feed's metrics; keeping the previous values: {}", e.getMessage());
        }
    }

    private void show(MultiGauge gauge, ToDoubleFunction<Consumer> value) {
        gauge.register(consumers.keySet().stream()
                .<MultiGauge.Row<?>>map(name -> MultiGauge.Row.of(Tags.of("consumer", name), () -> {
                    Consumer consumer = consumers.get(name);
                    return consumer == null ? Double.NaN : value.applyAsDouble(consumer);
                }))
                .toList());
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
