package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.Batch;
import io.lightraft.sql.command.Column;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Writes the results of a batch as JSON: a list with a result or null for each step, then a list of the errors. */
final class BatchWriter implements StepSink {

    private final JsonGenerator json;
    private final Map<Integer, HranaError> errors = new TreeMap<>();
    private int written;

    private BatchWriter(JsonGenerator json) {
        this.json = json;

        json.writeObjectPropertyStart("result");
        json.writeArrayPropertyStart("step_results");
    }

    /** Runs a batch, and writes the property "result". */
    static void run(ClientStream stream, Batch batch, JsonGenerator json) throws IOException {
        BatchWriter results = new BatchWriter(json);
        new BatchRun(stream, batch, new ResultBuffer(results)).runSteps();
        results.finish(batch.steps().size());
    }

    @Override
    public void columns(int step, List<Column> columns) {
        writeNullsUpTo(step);
        written++;
        Json.beginResult(json, columns);
    }

    @Override
    public void row(@Nullable Object[] values) {
        Json.writeRow(json, values);
    }

    @Override
    public void done(long rowsAffected, @Nullable Long insertedRowid) {
        Json.endResult(json, rowsAffected, insertedRowid);
    }

    @Override
    public void failed(int step, HranaError error) {
        errors.put(step, error);
    }

    private void writeNullsUpTo(int step) {
        for (; written < step; written++) {
            json.writeNull();
        }
    }

    private void finish(int steps) {
        writeNullsUpTo(steps);
        json.writeEndArray();
        json.writeArrayPropertyStart("step_errors");
        for (int step = 0; step < steps; step++) {
            HranaError error = errors.get(step);
            if (error == null) {
                json.writeNull();
            } else {
                error.writeTo(json);
            }
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
