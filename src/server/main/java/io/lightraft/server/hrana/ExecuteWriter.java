package io.lightraft.server.hrana;

import io.lightraft.sql.command.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Writes the result of a single statement as JSON. */
record ExecuteWriter(JsonGenerator json) implements StepSink {

    @Override
    public void columns(int step, List<Column> columns) {
        Json.beginResponse(json, "execute");
        json.writeName("result");
        Json.beginResult(json, columns);
    }

    @Override
    public void row(@Nullable Object[] values) {
        Json.writeRow(json, values);
    }

    @Override
    public void done(long rowsAffected, @Nullable Long insertedRowid) {
        Json.endResult(json, rowsAffected, insertedRowid);
        Json.endResponse(json);
    }

    @Override
    public void failed(int step, HranaError error) {
        Json.writeError(json, error);
    }
}
