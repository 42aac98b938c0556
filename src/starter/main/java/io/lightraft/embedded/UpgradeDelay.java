package io.lightraft.embedded;

import io.lightraft.node.api.UpgradePolicy;
import io.lightraft.sql.api.Registrar;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a new version of the rules after an upgrade, so that the application can still go back to the previous
 * release. The time since which all nodes have known a version is kept in the registry, because the leader may change.
 *
 * <p>After a rollback the wait begins again. The previous release can't record that it has run, so each leader of this
 * one records its term. A term that has entries but no record had a leader of another release.
 */
final class UpgradeDelay implements UpgradePolicy {

    private static final Logger log = LoggerFactory.getLogger(UpgradeDelay.class);

    /** Followed by a version, it names the time at which that version's wait began. */
    private static final String SINCE = "known-since/";

    /** Names the version that is waiting, with the last term in which all members knew it. */
    private static final String WAITING = "known-in-term";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Duration delay;
    private final Supplier<Map<String, String>> registry;
    private final Registrar registrar;
    private final Executor threads;
    private final InstantSource clock;
    private final AtomicBoolean writing = new AtomicBoolean();

    UpgradeDelay(
            Duration delay,
            Supplier<Map<String, String>> registry,
            Registrar registrar,
            Executor threads,
            InstantSource clock) {
        this.delay = delay;
        this.registry = registry;
        this.registrar = registrar;
        this.threads = threads;
        this.clock = clock;
    }

    @Override
    public boolean allows(Support support) {
        boolean hasNewer = support.known() > support.inForce();
        if (hasNewer && delay.isZero()) {
            return true;
        } else if (!support.isCaughtUp()) {
            return false;
        }
        String waiting = registry.get().get(WAITING);
        String now = support.known() + "/" + support.term();
        if (hasNewer && now.equals(waiting)) {
            return endOfWait(support.known()).filter(clock.instant()::isAfter).isPresent();
        } else if (hasNewer && (support.known() + "/" + support.previousTerm()).equals(waiting)) {
            write(() -> register(WAITING, now));
        } else if (hasNewer && support.isComplete()) {
            write(() -> begin(support.known(), now));
        } else if (waiting != null) {
            write(() -> register(WAITING, null));
        }
        return false;
    }

    @Override
    public Optional<Instant> endOfWait(int version) {
        Map<String, String> texts = registry.get();
        return Optional.ofNullable(texts.get(SINCE + version))
                .filter(since -> texts.getOrDefault(WAITING, "").startsWith(version + "/"))
                .map(since -> Instant.ofEpochMilli(Long.parseLong(since)).plus(delay));
    }

    private void begin(int version, String waiting) {
        Instant now = clock.instant();
        register(SINCE + version, Long.toString(now.toEpochMilli()));
        register(WAITING, waiting);
        log.info(
                "all instances support version {} of the replication rules. It takes effect at {}, or immediately with"
                        + " lightraft.upgrade-after=0; after that the previous release can't read the data",
                version,
                now.plus(delay));
    }

    private void register(String name, @Nullable String value) {
        registrar.register(name, value, TIMEOUT);
    }

    private void write(Runnable writes) {
        if (!writing.compareAndSet(false, true)) {
            return;
        }
        threads.execute(() -> {
            try {
                writes.run();
            } catch (RuntimeException e) {
                log.debug("failed to record the upgrade's progress; the leader will retry", e);
            } finally {
                writing.set(false);
            }
        });
    }
}
