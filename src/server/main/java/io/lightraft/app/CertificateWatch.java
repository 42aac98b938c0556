package io.lightraft.app;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.common.RepeatedTask;
import io.lightraft.common.tls.Tls;
import io.lightraft.common.tls.Validity;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once a day when a certificate of this node expires soon, or has expired: then nobody can connect any more. */
public final class CertificateWatch implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(CertificateWatch.class);

    private static final int WARNING_DAYS = 30;

    private final Map<String, Tls> ports = new TreeMap<>();
    private final @Nullable ScheduledExecutorService clock;

    /** The days that each certificate had left at the last warning. */
    private final Map<Validity, Long> warnedOf = new ConcurrentHashMap<>();

    CertificateWatch(NodeId nodeId, @Nullable Tls clientTls, @Nullable Tls peerTls) {
        if (clientTls != null && !clientTls.validities().isEmpty()) {
            ports.put("client", clientTls);
        }
        if (peerTls != null && !peerTls.validities().isEmpty()) {
            ports.put("peer", peerTls);
        }
        clock = ports.isEmpty()
                ? null
                : Executors.newSingleThreadScheduledExecutor(new DaemonThreads(nodeId, "certificates"));
        if (clock != null) {
            RepeatedTask.start(clock, () -> warn(Instant.now()), 0, TimeUnit.MINUTES.toMillis(1));
        }
    }

    /** Returns the certificates by port, {@code client} or {@code peer}. Not cached, as files may be replaced. */
    public Map<String, List<Validity>> validities() {
        Map<String, List<Validity>> validities = new TreeMap<>();
        ports.forEach((port, tls) -> validities.put(port, tls.validities()));
        return validities;
    }

    /** Logs the warnings that are due. Synchronized, so that no warning is logged twice. */
    synchronized void warn(Instant now) {
        validities().values().stream().flatMap(List::stream).distinct().forEach(validity -> {
            long left = validity.daysLeft(now);
            if (left < WARNING_DAYS && !Objects.equals(warnedOf.put(validity, left), left)) {
                log.warn(
                        "the certificate{} in {} {} on {}; connections fail after that. Replace the file; no restart"
                                + " is needed",
                        validity.subject().isEmpty() ? "" : " of " + validity.subject(),
                        validity.file(),
                        left < 0 ? "expired" : "expires",
                        validity.until().truncatedTo(ChronoUnit.SECONDS));
            }
        });
    }

    @Override
    public void close() {
        if (clock != null) {
            clock.shutdownNow();
        }
    }
}
