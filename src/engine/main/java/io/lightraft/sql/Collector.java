package io.lightraft.sql;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.StatementResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A sink that collects the results of a session's statements in memory, with all their rows. */
final class Collector implements ResultSink {

    private final Session session;
    private final List<StatementResult> results = new ArrayList<>();
    private List<Column> columns = List.of();
    private List<List<@Nullable Object>> rows = new ArrayList<>();

    Collector(Session session) {
        this.session = session;
    }

    List<StatementResult> results() {
        return results;
    }

    /**
     * The result of the one statement that was run.
     *
     * @throws SqlFailure when it failed
     */
    StatementResult only() {
        StatementResult result = results.isEmpty() ? new StatementResult.Changed(0, 0) : results.get(0);
        if (result instanceof StatementResult.Failed failed) {
            throw new SqlFailure(failed.code(), failed.message());
        }
        return result;
    }

    @Override
    public void columns(List<Column> newColumns) {
        columns = newColumns;
        rows = new ArrayList<>();
    }

    @Override
    public void row(@Nullable Object[] values) {
        rows.add(Arrays.asList(values));
    }

    @Override
    public void endOfRows() {
        results.add(new StatementResult.Rows(columns, rows, session.rowsAffected(), session.lastInsertRowid()));
    }

    @Override
    public void changed(long rowsAffected, long lastInsertRowid) {
        results.add(new StatementResult.Changed(rowsAffected, lastInsertRowid));
    }

    @Override
    public void failed(int code, String message) {
        // Programs compare the codes that SqlSession returns, so these must not change when a cause is added.
        results.add(new StatementResult.Failed(ErrorCode.general(code), message));
    }
}
