package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.Batch;
import io.lightraft.server.hrana.request.HranaRequestBody;
import io.lightraft.server.hrana.request.StreamRequest;
import io.lightraft.server.hrana.request.StreamRequest.Close;
import io.lightraft.server.hrana.request.StreamRequest.CloseSql;
import io.lightraft.server.hrana.request.StreamRequest.Describe;
import io.lightraft.server.hrana.request.StreamRequest.Execute;
import io.lightraft.server.hrana.request.StreamRequest.GetAutocommit;
import io.lightraft.server.hrana.request.StreamRequest.RunBatch;
import io.lightraft.server.hrana.request.StreamRequest.Sequence;
import io.lightraft.server.hrana.request.StreamRequest.StoreSql;
import io.lightraft.sql.api.Description;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.JacksonIOException;

/** Answers a Hrana pipeline: runs its requests one by one, also after a failure, and writes a result for each. */
final class PipelineReply implements ReplyWriter {

    private final List<StreamRequest> requests;
    private final ClientStream stream;
    private final @Nullable String nextBaton;
    private final JsonGenerator json;

    PipelineReply(HranaRequestBody body, ClientStream stream, @Nullable String nextBaton, JsonGenerator json) {
        requests = body.requests();
        this.stream = stream;
        this.nextBaton = nextBaton;
        this.json = json;
    }

    @Override
    public void writeResults() throws IOException {
        json.writeStartObject();
        json.writeArrayPropertyStart("results");
        for (StreamRequest request : requests) {
            answer(request);
        }
        json.writeEndArray();
    }

    @Override
    public void finish(@Nullable String baseUrl) {
        json.writeStringProperty("baton", nextBaton);
        json.writeStringProperty("base_url", baseUrl);
        json.writeEndObject();
    }

    private void answer(StreamRequest request) throws IOException {
        if (request instanceof Execute execute) {
            new BatchRun(stream, Batch.of(execute.stmt()), new ResultBuffer(new ExecuteWriter(json))).runSteps();
        } else if (request instanceof RunBatch run) {
            Json.beginResponse(json, "batch");
            BatchWriter.run(stream, run.batch(), json);
            Json.endResponse(json);
        } else {
            runWithoutRows(request);
        }
    }

    private void runWithoutRows(StreamRequest request) throws IOException {
        try {
            switch (request) {
                case Sequence sequence -> runSequence(stream.text(sequence.sql(), sequence.sqlId()));
                case Describe describe -> describe(stream.text(describe.sql(), describe.sqlId()));
                case StoreSql store -> {
                    stream.store(store.sqlId(), store.sql());
                    writeDone("store_sql");
                }
                case CloseSql close -> {
                    stream.forget(close.sqlId());
                    writeDone("close_sql");
                }
                case GetAutocommit _ -> {
                    Json.beginResponse(json, "get_autocommit");
                    json.writeBooleanProperty("is_autocommit", !stream.session.isInTransaction());
                    Json.endResponse(json);
                }
                case Close _ -> writeDone("close"); // StreamHandler closes the stream afterwards
                default -> throw new IllegalStateException("unsupported Hrana request type: " + request.getClass());
            }
        } catch (JacksonIOException e) {
            throw e.getCause(); // the client is gone
        } catch (RuntimeException e) {
            Json.writeError(json, stream.error(e));
        }
    }

    private void runSequence(String sql) throws IOException {
        long before = stream.session.totalRowsAffected();
        List<SqlFailure> failures = new ArrayList<>();
        ResultSink onlyFailures = (code, message) -> failures.add(new SqlFailure(code, message));
        stream.engine.run(stream.session, Statement.of(sql), stream.options().reading(), onlyFailures);
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
        Json.beginResponse(json, "sequence");
        if (stream.options().driver()) {
            json.writeNumberProperty("affected_row_count", stream.session.totalRowsAffected() - before);
        }
        Json.endResponse(json);
    }

    private void describe(String sql) throws IOException {
        ParsedStatement parsed = ClientStream.single(sql);
        ReadOptions reading = stream.options().reading();
        Description description = stream.engine.describe(stream.session, parsed, reading);
        Json.beginResponse(json, "describe");
        json.writeObjectPropertyStart("result");
        json.writeArrayPropertyStart("params");
        for (String name : description.parameters()) {
            json.writeStartObject();
            json.writeStringProperty("name", name.equals("?") ? null : name);
            json.writeEndObject();
        }
        json.writeEndArray();
        Json.writeColumns(json, columnsForClient(description.columns()));
        json.writeBooleanProperty("is_explain", parsed.text().head().verb().equals("EXPLAIN"));
        json.writeBooleanProperty("is_readonly", description.readOnly());
        json.writeEndObject();
        Json.endResponse(json);
    }

    /** Only Lightraft's driver is told the tables of a description's columns. */
    private List<Column> columnsForClient(List<Column> columns) {
        if (stream.options().driver()) {
            return columns;
        }
        return columns.stream()
                .map(column -> new Column(column.name(), column.declaredType()))
                .toList();
    }

    private void writeDone(String type) {
        Json.beginResponse(json, type);
        Json.endResponse(json);
    }
}
