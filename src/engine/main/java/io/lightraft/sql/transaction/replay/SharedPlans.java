package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The plans of statements for the current schema. Thread-safe. */
public final class SharedPlans {

    private record Current(int generation, StatementPlanner.Cache cache) {}

    private volatile @Nullable Current current;

    /**
     * Returns a planner for a connection that has not changed the schema itself. A reader may see the next generation's
     * schema a moment early, but by then no write runs in its own generation any more.
     */
    StatementPlanner on(TransactionConnection connection) throws SQLException {
        Current known = current;
        if (known == null || known.generation != connection.generation()) {
            known = new Current(
                    connection.generation(), new StatementPlanner.Cache(SchemaCatalog.read(connection.sqlite())));
            current = known;
        }
        return new StatementPlanner(known.cache, connection.sqlite());
    }
}
