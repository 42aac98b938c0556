package io.lightraft.server.http;

import io.lightraft.server.format.OutputFormat;
import io.lightraft.server.format.OutputMode;
import io.lightraft.server.format.RowWriter;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.SqlErrors;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

/**
 * Answers a query with CSV. CSV has neither an end nor a place for an error. So it is sent only once it is complete, and
 * any failure becomes a status.
 */
final class CsvReply implements ResultSink {

    private static final MediaType CSV = new MediaType("text", "csv");

    private static final Parameter<Boolean> EXCEL = Parameter.flag("excel");
    private static final Parameter<Boolean> EXACT = Parameter.flag("exact");
    private static final Parameter<Boolean> NO_HEADERS = Parameter.flag("noheaders");
    static final Parameter<String> SEPARATOR = Parameter.choice("separator", ",", ";", "|", "\t");
    static final List<Parameter<?>> PARAMETERS = List.of(EXCEL, EXACT, NO_HEADERS, SEPARATOR);

    private final OutputFormat format = new OutputFormat();
    private final Writer out;
    private @Nullable RowWriter rows;
    private @Nullable HttpError failure;

    private CsvReply(Arguments query, boolean excel, OutputStream body) {
        format.mode(excel ? OutputMode.EXCEL : OutputMode.CSV, query.isOn(EXACT));
        format.headers(!query.isOn(NO_HEADERS));
        format.lineEnd("\r\n");
        String separator = query.get(SEPARATOR);
        if (separator != null) {
            format.separator(separator);
        }
        out = new BufferedWriter(new OutputStreamWriter(body, StandardCharsets.UTF_8));
    }

    /** Whether the client names CSV in its Accept header, and prefers it to JSON. */
    static boolean isWanted(HttpServletRequest request) {
        String accept = request.getHeader("Accept");
        if (accept == null || !accept.toLowerCase(Locale.ROOT).contains("text/csv")) {
            return false;
        }
        try {
            List<MediaType> types = MediaType.parseMediaTypes(accept);
            return quality(types, CSV) > quality(types, MediaType.APPLICATION_JSON);
        } catch (InvalidMediaTypeException e) {
            return false;
        }
    }

    /** Refuses the options of CSV in a request that is answered with JSON. */
    static void refuseOptions(Arguments query) {
        if (query.isOn(EXCEL) || query.isOn(EXACT) || query.isOn(NO_HEADERS) || query.get(SEPARATOR) != null) {
            throw HttpError.badRequest(
                    "excel, exact, noheaders and separator apply only to CSV. Add the header Accept: text/csv.");
        }
    }

    private static double quality(List<MediaType> accepted, MediaType type) {
        return accepted.stream()
                .filter(type::equalsTypeAndSubtype)
                .mapToDouble(MediaType::getQualityValue)
                .max()
                .orElse(0);
    }

    /** @param directory where a long result waits until it is complete */
    static void send(Arguments query, HttpServletResponse response, Path directory, Replies.Work work)
            throws IOException {
        send(query, query.isOn(EXCEL), response, directory, work);
    }

    static void send(Arguments query, boolean excel, HttpServletResponse response, Path directory, Replies.Work work)
            throws IOException {
        response.setContentType("text/csv; charset=utf-8");
        SpooledReply.send(response, directory, body -> {
            CsvReply reply = new CsvReply(query, excel, body);
            work.run(reply);
            if (reply.failure != null) {
                throw reply.failure;
            }
            reply.out.flush();
        });
    }

    @Override
    public void columns(List<Column> columns) throws IOException {
        if (columns.isEmpty() || failure != null) {
            return;
        }
        if (rows != null) {
            failure = HttpError.badRequest("CSV holds one result. Send one query at a time.");
            return;
        }
        if (format.needsByteOrderMark()) {
            out.write(OutputFormat.BYTE_ORDER_MARK);
        }
        rows = format.open(out, columns.stream().map(Column::name).toList());
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        if (rows != null && failure == null) {
            rows.row(values);
        }
    }

    @Override
    public void endOfRows() throws IOException {
        if (rows != null && failure == null) {
            rows.end();
        }
    }

    @Override
    public void failed(int code, String message) {
        if (failure == null) {
            boolean isTemporary = ErrorCode.general(code) == SqlErrors.NOT_DONE;
            int status = isTemporary ? HttpServletResponse.SC_SERVICE_UNAVAILABLE : HttpServletResponse.SC_BAD_REQUEST;
            failure = new HttpError(status, code, message);
        }
    }
}
