package io.lightraft.sql;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.RepeatedTask;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.schema.HelperIndex;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.UnfinishedIndex;
import io.lightraft.sql.text.AsciiCase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the leader does for the database without being asked: it finishes the indexes that nobody builds any more, and
 * keeps the planner's statistics current. Its rounds are confined to one thread.
 */
public final class Upkeep {

    private static final Logger log = LoggerFactory.getLogger(Upkeep.class);

    private static final Duration ROUND_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MIN_STATISTICS_INTERVAL = Duration.ofMinutes(1);

    /** Looking for outdated statistics counts all rows. The next look waits this many times as long as that took. */
    private static final int REST_FACTOR = 20;

    private final Replicator<?> replicator;
    private final ReaderPool readers;
    private final IndexBuilds builds;
    private final AutomaticStatistics statistics;
    private volatile @Nullable ScheduledExecutorService thread;

    /** The builds of the last round: each index's name, with its helpers and itself. Each step changes a definition. */
    private Map<String, List<SchemaObject>> seen = Map.of();

    private Deadline statisticsDue = Deadline.in(MIN_STATISTICS_INTERVAL);

    Upkeep(Replicator<?> replicator, ReaderPool readers, IndexBuilds builds, AutomaticStatistics statistics) {
        this.replicator = replicator;
        this.readers = readers;
        this.builds = builds;
        this.statistics = statistics;
    }

    public void start() {
        ThreadFactory threads = new DaemonThreads(replicator.status().nodeId(), "upkeep");
        ScheduledExecutorService started = Executors.newSingleThreadScheduledExecutor(threads);
        long interval = ROUND_INTERVAL.toMillis();
        RepeatedTask.start(started, this::round, interval, interval);
        thread = started;
    }

    private void round() {
        try {
            if (!replicator.isReadyLeader()) {
                return;
            }
            finishStalledBuilds();
            if (statisticsDue.hasPassed()) {
                updateStatistics();
            }
        } catch (ReplicaException | SqlFailure | IOException e) {
            log.info("An unfinished index or outdated statistics are left for later: {}", SqlFailure.forLog(e));
        }
    }

    /** Finishes the builds that have not advanced since the last call. */
    void finishStalledBuilds() {
        Map<String, List<SchemaObject>> before = seen;
        seen = currentBuilds();
        seen.forEach((name, parts) -> {
            if (parts.equals(before.get(name))) {
                // This waits for the same long write as the step of a client that is still there.
                builds.cleanUp(name, ReadOptions.DEFAULT.timeout());
                if (parts.equals(currentBuilds().get(name))) {
                    parts.stream()
                            .filter(part -> HelperIndex.of(part).isEmpty())
                            .findFirst()
                            .ifPresent(this::finish);
                }
            }
        });
    }

    private Map<String, List<SchemaObject>> currentBuilds() {
        Map<String, List<SchemaObject>> current = new TreeMap<>();
        for (SchemaObject object : readers.analyzer().schema().catalog().objects()) {
            HelperIndex.of(object)
                    .map(HelperIndex::owner)
                    .or(() -> UnfinishedIndex.of(object).map(unfinished -> object.name()))
                    .ifPresent(name -> current.computeIfAbsent(AsciiCase.lower(name), key -> new ArrayList<>())
                            .add(object));
        }
        return current;
    }

    private void finish(SchemaObject index) {
        log.info("Continuing to build the index {}", index.name());
        builds.finish(index.sql(), ReadOptions.DEFAULT.timeout(), () -> false)
                .ifPresentOrElse(
                        failure -> log.warn(
                                "The index {} was not built: {}",
                                index.name(),
                                SqlErrors.forLog(failure.code(), failure.message())),
                        () -> log.info("The index {} is finished", index.name()));
    }

    void updateStatistics() throws IOException {
        long began = System.nanoTime();
        try {
            statistics.update();
        } finally {
            Duration rest = Duration.ofNanos(System.nanoTime() - began).multipliedBy(REST_FACTOR);
            statisticsDue = Deadline.in(rest.compareTo(MIN_STATISTICS_INTERVAL) > 0 ? rest : MIN_STATISTICS_INTERVAL);
        }
    }

    /** Call it before sessions are cancelled. The indexes that they are building then stay for the next leader. */
    public void stop() {
        builds.stop();
        ScheduledExecutorService started = thread;
        if (started != null) {
            started.shutdownNow();
        }
    }
}
