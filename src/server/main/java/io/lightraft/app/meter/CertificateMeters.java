package io.lightraft.app.meter;

import io.lightraft.common.tls.Validity;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Metrics of this node's certificates: the days until they expire.
 *
 * @param validities supplies the certificates by port, {@code client} or {@code peer}
 */
public record CertificateMeters(Supplier<Map<String, List<Validity>>> validities) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        validities
                .get()
                .forEach((port, all) -> all.forEach(validity -> Gauge.builder(
                                "lightraft.certificate.left", () -> daysLeft(port, validity.file()))
                        .baseUnit("days")
                        .tag("port", port)
                        .tag("file", validity.file())
                        .description("Days until the node's certificate or its CA certificate expires")
                        .register(registry)));
    }

    private double daysLeft(String port, String file) {
        return validities.get().getOrDefault(port, List.of()).stream()
                .filter(validity -> validity.file().equals(file))
                .mapToDouble(validity -> validity.daysLeft(Instant.now()))
                .findFirst()
                .orElse(Double.NaN);
    }
}
