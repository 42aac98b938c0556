package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.Batch;
import io.lightraft.server.hrana.request.Batch.Step;
import io.lightraft.server.hrana.request.Condition;
import io.lightraft.server.hrana.request.HranaRequestBody;
import io.lightraft.server.hrana.request.SimpleStatement;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Answers libSQL's older and simpler interface, which DBeaver's driver uses: an array with a result for each statement. All
 * statements are one transaction; an error in the place of a result says that nothing was done.
 */
final class SimpleReply implements ReplyWriter, StepSink {

    private final BatchRun batch;
    private final int statements;
    private final JsonGenerator json;
    /** Whether the current result belongs to one of the client's statements. */
    private boolean shown;

    /** @throws HranaException for a statement that begins or ends a transaction */
    SimpleReply(HranaRequestBody body, ClientStream stream, @Nullable String nextBaton, JsonGenerator json) {
        this.json = json;
        statements = body.statements().size();
        List<Step> steps = new ArrayList<>(List.of(new Step(null, new SimpleStatement("BEGIN", null).stmt())));
        for (SimpleStatement statement : body.statements()) {
            if (!TransactionControl.parse(statement.q()).isNone()) {
                throw new HranaException(
                        "this endpoint runs each request as its own transaction. Nothing was done; remove "
                                + statement.q(),
                        "BLOCKED");
            }
            steps.add(new Step(new Condition.Ok(steps.size() - 1), statement.stmt()));
        }
        steps.add(new Step(new Condition.Ok(statements), new SimpleStatement("COMMIT", null).stmt()));
        batch = new BatchRun(stream, new Batch(steps), new ResultBuffer(this));
    }

    @Override
    public void writeResults() throws IOException {
        json.writeStartArray();
        batch.runSteps();
    }

    @Override
    public void finish(@Nullable String baseUrl) {
        json.writeEndArray();
    }

    /** Whether the step is the BEGIN or the COMMIT that this class has added. */
    private boolean isOurs(int step) {
        return step == 0 || step > statements;
    }

    @Override
    public void columns(int step, List<Column> columns) {
        shown = !isOurs(step);
        if (shown) {
            json.writeStartObject();
            json.writeObjectPropertyStart("results");
            json.writeArrayPropertyStart("columns");
            columns.forEach(column -> json.writeString(column.name()));
            json.writeEndArray();
            json.writeArrayPropertyStart("rows");
        }
    }

    @Override
    public void row(@Nullable Object[] values) {
        json.writeStartArray();
        for (Object value : values) {
            writeValue(value);
        }
        json.writeEndArray();
    }

    private void writeValue(@Nullable Object value) {
        if (value instanceof Long number) {
            json.writeNumber(number);
        } else if (value instanceof Double number && !number.isInfinite()) {
            json.writeNumber(number);
        } else if (value instanceof byte[] blob) {
            json.writeStartObject();
            json.writeStringProperty("base64", Base64.getEncoder().encodeToString(blob));
            json.writeEndObject();
        } else {
            json.writeString(value instanceof String text ? text : null);
        }
    }

    @Override
    public void done(long rowsAffected, @Nullable Long insertedRowid) {
        if (shown) {
            json.writeEndArray();
            json.writeNumberProperty("rows_read", 0);
            json.writeNumberProperty("rows_written", rowsAffected);
            json.writeNumberProperty("query_duration_ms", 0);
            json.writeEndObject();
            json.writeEndObject();
        }
    }

    /**
     * Writes an error in the place of a result.
     *
     * @throws IOException if the COMMIT failed. The results before it claim success, so the connection has to be cut
     */
    @Override
    public void failed(int step, HranaError error) throws IOException {
        if (step > statements) {
            throw new IOException("the transaction was not committed: " + error.message());
        }
        json.writeStartObject();
        json.writeStringProperty("error", error.message());
        json.writeEndObject();
    }
}
