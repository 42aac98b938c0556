package io.lightraft.server.hrana;

import io.lightraft.sql.command.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Writes the results of a batch as the lines of JSON that a Hrana cursor has. */
record CursorLines(JsonGenerator json) implements StepSink {

    /** Writes the first line. */
    void baton(@Nullable String nextBaton) {
        json.writeStartObject();
        json.writeStringProperty("baton", nextBaton);
        json.writeNullProperty("base_url");
        json.writeEndObject();
    }

    /** Begins a line, which the caller ends. */
    void begin(String type) {
        json.writeStartObject();
        json.writeStringProperty("type", type);
    }

    @Override
    public void columns(int step, List<Column> columns) {
        begin("step_begin");
        json.writeNumberProperty("step", step);
        Json.writeColumns(json, columns);
        json.writeEndObject();
    }

    @Override
    public void row(@Nullable Object[] values) {
        begin("row");
        json.writeName("row");
        Json.writeRow(json, values);
        json.writeEndObject();
    }

    @Override
    public void done(long rowsAffected, @Nullable Long insertedRowid) {
        begin("step_end");
        Json.writeCounts(json, rowsAffected, insertedRowid);
        json.writeEndObject();
    }

    @Override
    public void failed(int step, HranaError error) {
        begin("step_error");
        json.writeNumberProperty("step", step);
        json.writeName("error");
        error.writeTo(json);
        json.writeEndObject();
    }
}
