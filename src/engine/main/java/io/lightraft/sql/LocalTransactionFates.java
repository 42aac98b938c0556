package io.lightraft.sql;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.table.AppliedState;
import io.lightraft.sql.table.IdempotencyStore;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.transaction.protocol.TransactionFates;
import io.lightraft.sql.transaction.protocol.TransactionFates.CommitFate;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.springframework.dao.DataAccessException;

/** Looks up the outcomes of COMMITs in this node's own file. Thread-safe. */
public final class LocalTransactionFates implements TransactionFates {

    /** How long the log's clock is cached. An outdated value is safe: it only proves less. */
    private static final Duration CLOCK_LIFETIME = Duration.ofSeconds(30);

    /** How long a lookup may wait for a reader, and how long it may run. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

    private interface Query<T> {
        T run(Connection connection) throws SQLException;
    }

    private final NodeId self;
    private final ReaderPool readers;

    /** The log's clock, as it was at {@link #clockReadNanos}. */
    private volatile long lastClockMillis;

    private volatile long clockReadNanos =
            System.nanoTime() - CLOCK_LIFETIME.multipliedBy(2).toNanos();

    public LocalTransactionFates(NodeId self, ReaderPool readers) {
        this.self = self;
        this.readers = readers;
    }

    @Override
    public long clockMillis() {
        if (System.nanoTime() - clockReadNanos > CLOCK_LIFETIME.toNanos()) {
            return readOr(lastClockMillis, connection -> readState(connection).logClockMillis());
        }
        return lastClockMillis;
    }

    /** Reads the applied state, and caches its clock. */
    private AppliedState readState(Connection connection) {
        AppliedState state = InternalTables.readState(SqliteConnections.jdbc(connection));
        lastClockMillis = state.logClockMillis();
        clockReadNanos = System.nanoTime();
        return state;
    }

    @Override
    public CommitFate of(IdempotencyKey key, long term, long sinceMillis) {
        return readOr(new CommitFate.Undecided(), connection -> fate(connection, key, term, sinceMillis));
    }

    private CommitFate fate(Connection connection, IdempotencyKey key, long term, long sinceMillis)
            throws SQLException {
        List<StatementResult> results = IdempotencyStore.find(connection, key);
        AppliedState state = readState(connection);
        if (results != null) {
            // The members don't ask a removed node before they give an entry up.
            Set<Long> members = state.confState().members();
            boolean isRemoved = !members.isEmpty() && !members.contains(self.raftId());
            return isRemoved ? new CommitFate.Undecided() : new CommitFate.Applied(results);
        }
        if (state.term() <= term) {
            return new CommitFate.Undecided();
        }
        return IdempotencyStore.remembersSince(connection, key, sinceMillis)
                ? new CommitFate.Never()
                : new CommitFate.Forgotten();
    }

    @Override
    public boolean remembersSince(IdempotencyKey key, long sinceMillis) {
        return readOr(false, connection -> IdempotencyStore.remembersSince(connection, key, sinceMillis));
    }

    /** @param fallback returned if no reader is free or the query fails; it must prove nothing */
    private <T> T readOr(T fallback, Query<T> query) {
        try {
            return readers.read(
                    RequestContext.ofNode(READ_TIMEOUT, READ_TIMEOUT), reader -> query.run(reader.connection));
        } catch (IOException | DataAccessException | ReplicaException e) {
            return fallback;
        }
    }
}
