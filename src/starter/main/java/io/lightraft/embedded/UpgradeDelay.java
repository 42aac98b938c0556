package io.lightraft.embedded;

import io.lightraft.sql.api.Registrar;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a new version of the rules after an upgrade, so that the application can still go back to the previous
 * release. The time since which all nodes have known a version is kept in the registry, because the leader may change.
 */
final class UpgradeDelay implements IntPredicate {

    private static final Logger log = LoggerFactory.getLogger(UpgradeDelay.class);
    private static final String PREFIX = "known-since/";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Duration delay;
    private final Supplier<Map<String, String>> registry;
    private final Registrar registrar;
    private final SqlThreads threads;
    private final AtomicBoolean writing = new AtomicBoolean();

    UpgradeDelay(Duration delay, Supplier<Map<String, String>> registry, Registrar registrar, SqlThreads threads) {
        this.delay = delay;
        this.registry = registry;
        this.registrar = registrar;
        this.threads = threads;
    }

    /**
     * Whether a version that all nodes know may come into force. The leader asks now and then, so this must not block.
     */
    @Override
    public boolean test(int version) {
        if (delay.isZero()) {
            return true;
        }
        String since = registry.get().get(PREFIX + version);
        if (since != null) {
            return System.currentTimeMillis() - Long.parseLong(since) > delay.toMillis();
        } else if (writing.compareAndSet(false, true)) {
            threads.run(() -> remember(version));
        }
        return false;
    }

    private void remember(int version) {
        try {
            registrar.register(PREFIX + version, Long.toString(System.currentTimeMillis()), TIMEOUT);
            log.info(
                    "all instances support version {} of the replication rules. It takes effect in {} days,"
                            + " or immediately with lightraft.upgrade-after=0; after that the previous release can't"
                            + " read the data",
                    version,
                    delay.toDays());
        } catch (RuntimeException e) {
            log.debug("failed to record the upgrade time; the leader will retry", e);
        } finally {
            writing.set(false);
        }
    }
}
