package io.lightraft.sql.stuck;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.guard.QueryCosts;
import io.lightraft.sql.guard.QueryMemory;
import io.lightraft.sql.stuck.BackgroundQuery.Rows;
import io.lightraft.sql.text.QueryCost;
import java.io.IOException;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Runs a reader's queries according to their {@link QueryCost}. Ordinary ones run on the caller's thread. The others
 * run in the background, with a length limit at which all their values fit into memory.
 */
public final class QueryGuard {

    public static final String TIMED_OUT = "query timeout";

    private static final String TOO_MANY_STUCK =
            "busy: too many full-text or json_patch queries are stuck on this node and can't be interrupted."
                    + " Retry later, or on another node.";

    private final SQLiteConnection connection;
    private final ClusterLimits limits;
    private final StuckReaders stuck;
    public final QueryCosts costs;
    private volatile boolean abandoned;

    public QueryGuard(SQLiteConnection connection, ClusterLimits limits, StuckReaders stuck) {
        this.connection = connection;
        this.limits = limits;
        this.stuck = stuck;
        costs = new QueryCosts(connection);
    }

    /** Whether a query was given up while it ran in the background. The connection must not be used again then. */
    public boolean isAbandoned() {
        return abandoned;
    }

    /** Runs a query. In the background, it is given up once it is {@code overdue}. */
    public void run(String sql, Rows query, ResultSink sink, BooleanSupplier overdue) throws IOException, SQLException {
        QueryCost cost = costs.of(sql);
        if (cost.isOrdinary()) {
            query.to(sink);
            return;
        }
        if (cost.slowCall() && stuck.areTooMany()) {
            throw new SQLiteException(TOO_MANY_STUCK, SQLiteErrorCode.SQLITE_BUSY);
        }
        BackgroundQuery background = new BackgroundQuery();
        try {
            background.run(stuck.threads(), rows -> runLimited(query, cost, rows), sink, overdue);
        } finally {
            abandoned = !background.isFinished();
        }
    }

    private void runLimited(Rows query, QueryCost cost, ResultSink sink) throws IOException, SQLException {
        try (QueryMemory.LengthLimit limit = new QueryMemory.LengthLimit(connection, limits, cost.values())) {
            try {
                query.to(sink);
            } catch (SQLException e) {
                throw limit.explain(e);
            }
        }
    }
}
