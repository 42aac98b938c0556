package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.postgres.Compatibility;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the statements in SQLite's SQL that one of the program's stands for, as part of its call. */
final class SqliteSession implements Compatibility.Session {

    /** How long a write outside the transaction may wait. The transaction itself may hold its row. */
    private static final long OUTSIDE_MILLIS = 5_000;

    /**
     * Changes nothing, but takes the write lock as DDL does. The lock of a FOR UPDATE would be the program's own, which
     * the leader may not lend to others.
     */
    private static final String BEGIN_SCHEMA_CHANGE = "DROP TRIGGER IF EXISTS lightraft_schema_change";

    private final LightraftConnection connection;
    private final DriverSession session;
    private final Runner sqlite;
    private final Call call;

    private Attribution next = Attribution.DRIVER;

    SqliteSession(LightraftConnection connection, Runner sqlite, Call call) {
        this.connection = connection;
        this.sqlite = sqlite;
        this.call = call;
        session = connection.session();
    }

    /** Sets whose statement those of {@link #execute} and {@link #executeTyped} carry out from now on. */
    void attributeTo(Attribution statement) {
        next = statement;
    }

    private BoundStatement step(String sql) {
        BoundStatement step = new BoundStatement(sql).attributed(next);
        next = next.next();
        return step;
    }

    /** Runs a change all or nothing. The write lock keeps the schema as it is read. */
    void changeSchema(AllOrNothing.Work change) throws SQLException {
        AllOrNothing.run(session, call, () -> {
            execute(BEGIN_SCHEMA_CHANGE);
            change.run();
        });
    }

    @Override
    public boolean isAutoCommitting() {
        return AllOrNothing.needsTransaction(session);
    }

    @Override
    public boolean isReadCommitted() {
        return session.isReadCommitted();
    }

    @Override
    public long transactionNumber() {
        return session.transaction.number();
    }

    @Override
    public Optional<TableKeys.Query> outsideTransaction() {
        if (!session.runsConcurrently()
                || session.isReadOnly()
                || session.transaction.holdsLock()
                || session.tableKeys.hasUncommittedSchema()) {
            return Optional.empty();
        }
        DriverSession second = connection.secondSession();
        Call brief = new Call(Deadline.in(call.deadline().millisForPreparation(OUTSIDE_MILLIS)));
        return Optional.of((sql, values) ->
                second.query(BoundStatement.ofDriver(sql, values), brief).drain());
    }

    @Override
    public void execute(String sql) throws SQLException {
        session.execute(step(sql), Rows.ALL, call);
    }

    @Override
    public void executeTyped(String sql) throws SQLException {
        sqlite.runOne(step(sql), Rows.ALL);
    }

    @Override
    public List<@Nullable Object[]> run(String sql, Object... values) throws SQLException {
        return connection.queries(call).run(sql, values);
    }

    @Override
    public TableKeys.Query outside() {
        return connection.queries(call).outside();
    }
}
