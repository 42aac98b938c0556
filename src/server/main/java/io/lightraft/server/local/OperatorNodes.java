package io.lightraft.server.local;

import io.lightraft.common.NodeId;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.HranaStream;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.hrana.ClientStream;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ReadOptions;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets the driver reach this node for a session of nc or the console, with the role and limits of that session's user. */
public final class OperatorNodes implements DriverSql.Factory, AutoCloseable {

    private final SqlEngine engine;
    private final Map<String, String> properties;
    private final SqlThreads threads;

    /** Takes the properties of the driver in the node's own application, if it has one. */
    public OperatorNodes(NodeId id, SqlEngine engine, Map<String, String> properties) {
        this.properties = properties;
        this.engine = engine;
        threads = new SqlThreads(id);
    }

    @Override
    public DriverSql open(Session owner, Supplier<ReadOptions> options) {
        return new DriverSql(new ForSession(owner, options), properties);
    }

    @Override
    public void close() {
        threads.keepIdle(false);
    }

    private final class ForSession implements LocalNode, LocalStream.Host {

        private final Session owner;
        private final Supplier<ReadOptions> options;

        ForSession(Session owner, Supplier<ReadOptions> options) {
            this.owner = owner;
            this.options = options;
        }

        @Override
        public HranaStream newStream(String level, String application) {
            return new LocalStream(this, options);
        }

        @Override
        public boolean changesSchema() {
            return false;
        }

        @Override
        public Object cluster() {
            return engine;
        }

        @Override
        public LocalSession open() {
            return new LocalSession(ClientStream.actingFor(owner, engine), threads);
        }

        /** The statement itself waits as long as its session says. An operator may also read without a quorum. */
        @Override
        public @Nullable String awaitReady(boolean recheck, Deadline deadline) {
            return null;
        }

        @Override
        public boolean isStoppedByHungDisk() {
            return false;
        }
    }
}
