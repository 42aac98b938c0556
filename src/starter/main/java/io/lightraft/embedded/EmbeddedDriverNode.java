package io.lightraft.embedded;

import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.HranaStream;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.server.access.ApplicationName;
import io.lightraft.sql.SqlEngine;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the JDBC driver to the node in this process: passes the driver's requests to the node's Hrana streams, without
 * HTTP or JSON.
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

    @Override
    public HranaStream newStream(String level, String application) {
        return new LocalStream(this, level, new ApplicationName(application.isEmpty() ? usualName.get() : application));
    }

    /**
     * Waits until the node is ready. Returns null if it is, otherwise the reason why not.
     *
     * @param recheck whether to check again, because the node failed after it last reported ready
     */
    @Nullable
    String awaitReady(boolean recheck, Deadline deadline) {
        if (recheck) {
            readiness.invalidate();
        }
        return readiness.await(Duration.ofMillis(deadline.remainingMillis()));
    }

    @Override
    public boolean changesSchema() {
        return isChangingSchema.getAsBoolean();
    }

    /** Opens a session, or returns null if the node is not running. */
    @Nullable
    LocalSession open(ApplicationName application) {
        SqlEngine now = engine.get();
        return now == null ? null : new LocalSession(now, threads, application);
    }
}
