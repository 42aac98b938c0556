package io.lightraft.server.http;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ForwardingSink;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.plan.ParsedRequest;
import io.lightraft.sql.plan.ParsedStatement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code qualify_columns}: prefixes each column's name with its table's, so that {@code SELECT *} from two
 * tables has no duplicate names.
 */
final class QualifiedColumns extends ForwardingSink {

    static final Parameter<Boolean> PARAMETER = Parameter.flag("qualify_columns");

    private final ResultSink sink;

    /** The columns of each result, with their tables; empty where they are not known. */
    private final List<List<Column>> described;

    private int complete;

    private QualifiedColumns(ResultSink sink, List<List<Column>> described) {
        this.sink = sink;
        this.described = described;
    }

    /**
     * Wraps a sink so that it gets qualified column names. The tables are looked up beforehand: queries don't report
     * them, as that would slow down every query.
     */
    static ResultSink wrap(
            ResultSink sink, SqlEngine engine, Session session, ParsedRequest request, ReadOptions options)
            throws IOException {
        List<List<Column>> described = new ArrayList<>();
        for (List<ParsedStatement> string : request.strings()) {
            // Of several statements in one string, the last gives the result.
            described.add(describe(engine, session, string.get(string.size() - 1), options));
        }
        return new QualifiedColumns(sink, described);
    }

    private static List<Column> describe(
            SqlEngine engine, Session session, ParsedStatement statement, ReadOptions options) throws IOException {
        try {
            return engine.describe(session, statement, options).columns();
        } catch (SqlFailure | ReplicaException.Rejected e) {
            return List.of(); // running the statement will report the error
        }
    }

    @Override
    public void columns(List<Column> columns) throws IOException {
        List<Column> known = complete < described.size() ? described.get(complete) : List.of();
        List<Column> qualified = new ArrayList<>(columns);
        for (int i = 0; i < columns.size() && columns.size() == known.size(); i++) {
            Column column = columns.get(i);
            @Nullable String table = known.get(i).table();
            if (table != null) {
                qualified.set(i, new Column(table + "." + column.name(), column.declaredType(), table));
            }
        }
        sink.columns(qualified);
    }

    @Override
    protected ResultSink target() {
        return sink;
    }

    @Override
    protected void answered() {
        complete++;
    }
}
