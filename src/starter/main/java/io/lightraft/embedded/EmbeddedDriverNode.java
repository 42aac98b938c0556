package io.lightraft.embedded;

import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.HranaStream;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.server.access.ApplicationName;
import io.lightraft.server.hrana.ClientStream;
import io.lightraft.server.local.LocalSession;
import io.lightraft.server.local.LocalStream;
import io.lightraft.server.local.SqlThreads;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the application's JDBC connections to its node.
 *
 * @param engine supplies the node's SQL engine, or null while the node is not running
 * @param isChangingSchema whether the application is changing its schema right now
 * @param usualName supplies the application's name for connections that have none of their own
 */
record EmbeddedDriverNode(
        Supplier<@Nullable SqlEngine> engine,
        SqlThreads threads,
        NodeReadiness readiness,
        BooleanSupplier isChangingSchema,
        Supplier<String> usualName)
        implements LocalNode {

    /** How long migrations wait for a leader. They don't retry, so a failure keeps the application from starting. */
    private static final long MIGRATION_NO_LEADER_TIMEOUT_MILLIS = 60_000;

    @Override
    public HranaStream newStream(String level, String application) {
        ApplicationName name = new ApplicationName(application.isEmpty() ? usualName.get() : application);
        ReadOptions options = new ReadOptions(
                ReadLevel.valueOf(level.toUpperCase(Locale.ROOT)), null, ReadOptions.DEFAULT.timeout(), false);
        return new LocalStream(new ForApplication(this, name), () -> options);
    }

    @Override
    public boolean changesSchema() {
        return isChangingSchema.getAsBoolean();
    }

    private record ForApplication(EmbeddedDriverNode node, ApplicationName name) implements LocalStream.Host {

        @Override
        public @Nullable LocalSession open() {
            SqlEngine now = node.engine.get();
            return now == null
                    ? null
                    : new LocalSession(new ClientStream(now, () -> name.after("this application")), node.threads);
        }

        @Override
        public @Nullable String awaitReady(boolean recheck, Deadline deadline) {
            if (recheck) {
                node.readiness.invalidate();
            }
            long millis =
                    node.changesSchema() ? MIGRATION_NO_LEADER_TIMEOUT_MILLIS : HranaStream.NO_LEADER_TIMEOUT_MILLIS;
            return node.readiness.await(
                    Duration.ofMillis(Deadline.in(millis).or(deadline).remainingMillis()));
        }

        @Override
        public boolean isStoppedByHungDisk() {
            return node.readiness.isStoppedByHungDisk();
        }
    }
}
