package io.lightraft.app.meter;

import io.lightraft.server.hrana.HranaApi;
import io.lightraft.server.tcp.QueryListener;
import io.lightraft.sql.RequestLog;
import io.lightraft.sql.RequestLog.Outcome;
import io.lightraft.sql.RequestLog.Purpose;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;

/** Metrics of a node's clients: their requests and sessions. */
public record ClientMeters(RequestLog requests, QueryListener listener, HranaApi hrana) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Timers timers = new Timers(registry);
        for (Purpose purpose : Purpose.values()) {
            for (Outcome outcome : Outcome.values()) {
                timers.show(
                        "lightraft.sql.requests",
                        Tags.of("purpose", lower(purpose), "outcome", lower(outcome)),
                        "Duration of client requests",
                        requests.durations(purpose, outcome));
            }
        }
        Gauge.builder("lightraft.nc.sessions", listener, QueryListener::sessions)
                .description("Open connections to the nc port")
                .register(registry);
        Gauge.builder("lightraft.hrana.streams", hrana, HranaApi::openStreams)
                .description("Idle libSQL (Hrana) streams")
                .register(registry);
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
