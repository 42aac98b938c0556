package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.Batch;
import io.lightraft.server.hrana.request.HranaRequestBody;
import io.lightraft.sql.command.Column;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Answers Hrana 1, which Python's libsql-client speaks: one statement or one batch, on a stream of its own. */
final class Version1Reply implements ReplyWriter, StepSink {

    private final HranaRequestBody body;
    private final ClientStream stream;
    private final JsonGenerator json;
    private final boolean isBatch;
    private @Nullable HranaError failure;

    Version1Reply(HranaRequestBody body, ClientStream stream, JsonGenerator json, boolean isBatch) {
        this.body = body;
        this.stream = stream;
        this.json = json;
        this.isBatch = isBatch;
    }

    @Override
    public void writeResults() throws IOException {
        json.writeStartObject();
        if (isBatch && body.stmt() == null) {
            BatchWriter.run(stream, body.batch(), json);
        } else if (!isBatch && body.stmt() != null) {
            new BatchRun(stream, Batch.of(body.stmt()), new ResultBuffer(this)).runSteps();
            if (stream.isInTransaction()) { // the program's next statements would commit one by one
                throw new HranaException(
                        "a transaction can't outlast a request to /v1/execute. Send its statements as one batch.",
                        "REQUEST_INVALID");
            }
        } else {
            throw new HranaException(
                    "send \"stmt\" to /v1/execute, and \"batch\" to /v1/batch. Nothing was done.", "REQUEST_INVALID");
        }
        if (failure != null) {
            throw new HranaException(HttpServletResponse.SC_BAD_REQUEST, failure);
        }
    }

    @Override
    public void finish(@Nullable String baseUrl) {
        json.writeEndObject();
    }

    @Override
    public void columns(int step, List<Column> columns) {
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
    }

    @Override
    public void failed(int step, HranaError error) {
        failure = error;
    }
}
