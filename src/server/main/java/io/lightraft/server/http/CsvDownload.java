package io.lightraft.server.http;

import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.sql.api.ResultSink;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Sends a result from the console as a file for a spreadsheet, as {@code /db/query?excel} does. */
public final class CsvDownload {

    public static final List<Parameter<?>> PARAMETERS = List.of(CsvReply.SEPARATOR);

    public interface Query {
        void run(ResultSink sink) throws IOException;
    }

    private CsvDownload() {}

    /** A long result waits in the directory until it is complete. */
    public static void send(Arguments arguments, HttpServletResponse response, Path directory, Query query)
            throws IOException {
        try {
            CsvReply.send(arguments, /* excel= */ true, response, directory, query::run);
        } catch (HttpError e) {
            Replies.failure(response, e);
        }
    }
}
