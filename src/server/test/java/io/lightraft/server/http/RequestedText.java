package io.lightraft.server.http;

import io.lightraft.server.http.result.ReplyFormat;
import io.lightraft.server.http.result.ResultWriter;
import io.lightraft.sql.apply.Oracle;
import io.lightraft.sql.command.StatementResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Formats results as the answer to a request with {@code blob_array}. */
public final class RequestedText {

    private RequestedText() {}

    public static String of(List<StatementResult> results) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        ReplyFormat format = new ReplyFormat(false, false, true, false, false);
        ResultWriter json = new ResultWriter(text, format, ResultWriter.Kind.WRITE);
        for (StatementResult result : results) {
            Oracle.deliver(result, json);
        }
        json.finish(null);
        return text.toString(StandardCharsets.UTF_8);
    }
}
