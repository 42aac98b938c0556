package io.lightraft.sql.apply;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Cursor;
import io.lightraft.sql.connection.Parameters;
import io.lightraft.sql.connection.Prepared;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.function.NodeFunctions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A query on a transaction's connection, read page by page. Nothing else may run there until it is closed. */
public final class PagedQuery implements AutoCloseable {

    private final WriteConnection writer;
    private final NodeFunctions ofNode;
    private final Statement statement;
    private final @Nullable StatementResult refusal;
    private @Nullable Prepared prepared;
    private @Nullable Cursor cursor;
    private boolean finished;

    /** @param refusal the answer, if the query must not run */
    PagedQuery(WriteConnection writer, NodeFunctions ofNode, Statement statement, @Nullable StatementResult refusal) {
        this.refusal = refusal;
        this.writer = writer;
        this.ofNode = ofNode;
        this.statement = statement;
    }

    /** Returns the next rows, up to the one with which they reach that size, or the query's failure. */
    public StatementResult next(long bytes) throws SQLException, CommandExecutor.TransactionLost {
        if (refusal != null) {
            finished = true;
            return refusal;
        }
        try {
            return fetch(cursor == null ? start() : cursor, bytes);
        } catch (SQLException e) {
            finished = true;
            return CommandExecutor.checkedRead(StatementErrors.asResultOfRead(e));
        }
    }

    public boolean isFinished() {
        return finished;
    }

    private Cursor start() throws SQLException {
        prepared = writer.cache().get(statement.sql()).prepare();
        Parameters.bind(prepared, statement);
        cursor = new Cursor(prepared);
        return cursor;
    }

    private StatementResult fetch(Cursor open, long bytes) throws SQLException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (long size = 0; size < bytes && !finished; ) {
            @Nullable Object[] row = open.next();
            if (row == null) {
                finished = true;
            } else {
                rows.add(Arrays.asList(row));
                size += Cursor.size(row);
            }
        }
        return new StatementResult.Rows(open.columns(), rows);
    }

    @Override
    public void close() throws SQLException {
        ofNode.reading(false);
        if (cursor != null) {
            cursor.close();
        }
        if (prepared != null) {
            prepared.close();
        }
        writer.execute("PRAGMA query_only = 0");
    }
}
