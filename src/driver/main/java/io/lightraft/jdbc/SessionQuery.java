package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.keys.TableKeys;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the driver's own queries as part of a call.
 *
 * @param second gives a session that has no transaction
 */
record SessionQuery(DriverSession session, Supplier<DriverSession> second, Call call) implements TableKeys.Query {

    @Override
    public List<@Nullable Object[]> run(String sql, Object... values) throws SQLException {
        return session.query(BoundStatement.ofDriver(sql, values), call).drain();
    }

    /** A serializable transaction would conflict when the answer changes, as with a table's first row. */
    @Override
    public TableKeys.Query outside() {
        return session.transaction.isOpen() && !session.tableKeys.hasUncommittedSchema()
                ? new SessionQuery(second.get(), second, call)
                : this;
    }
}
