package io.lightraft.server.http.result;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.StatementResult.Failed;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Writes results as rqlite's JSON as they arrive. Only a result's columns are held back until its first row, as an
 * expression's type is that of its first value. Keys come in a fixed order, and those whose value would be zero or
 * empty are left out. Confined to the thread of its request.
 */
public final class ResultWriter implements ResultSink {

    /** Thrown to end a request whose remaining results are not wanted. */
    public static final class StopResultsException extends IOException {}

    /** The kinds of requests, which differ in how a statement's failure is reported. */
    public enum Kind {
        WRITE,
        /** In the associative form, its failures have an empty list of rows. */
        READ,
        /** A read whose first failure ends it. */
        ATOMIC_READ
    }

    private final JsonGenerator json;
    private final ReplyFormat format;
    private final boolean stopsAtFailure;
    private final boolean failuresHaveRows;
    private final long startNanos = System.nanoTime();
    private long resultStartNanos = startNanos;
    private boolean begun;
    /** How many results are complete. */
    private int written;
    /** The columns of the open result; null if no result is open. */
    private @Nullable List<ColumnFormat> columns;
    /** The open result's column indexes by name, in the order in which an associative row lists them. */
    private Map<String, Integer> order = Map.of();

    private boolean rowsBegun;

    /** Creates a writer for one reply. */
    public ResultWriter(OutputStream out, ReplyFormat format, Kind kind) {
        this.json = format.generator(out);
        this.format = format;
        this.stopsAtFailure = kind == Kind.ATOMIC_READ;
        this.failuresHaveRows = kind != Kind.WRITE && format.associative();
    }

    @Override
    public void columns(List<Column> newColumns) throws IOException {
        io(() -> {
            begin();
            List<ColumnFormat> formats = newColumns.stream()
                    .map(column -> new ColumnFormat(column, format.blobArray()))
                    .toList();
            columns = formats;
            if (format.associative()) {
                order = new TreeMap<>();
                for (int i = 0; i < formats.size(); i++) {
                    order.put(formats.get(i).name(), i);
                }
            }
        });
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        List<ColumnFormat> formats = columns;
        if (formats == null) {
            throw new IllegalStateException("a result row was written before the result's columns");
        }
        io(() -> {
            if (!rowsBegun) {
                beginRows(formats, values);
            }
            if (format.associative()) {
                json.writeStartObject();
                order.forEach((name, i) -> {
                    json.writeName(name);
                    formats.get(i).write(json, values[i]);
                });
                json.writeEndObject();
            } else {
                json.writeStartArray();
                for (int i = 0; i < values.length; i++) {
                    formats.get(i).write(json, values[i]);
                }
                json.writeEndArray();
            }
        });
    }

    @Override
    public void endOfRows() throws IOException {
        io(() -> endResult(null));
    }

    @Override
    public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
        io(() -> {
            begin();
            json.writeStartObject();
            if (lastInsertRowid != 0) {
                json.writeNumberProperty("last_insert_id", lastInsertRowid);
            }
            if (rowsAffected != 0) {
                json.writeNumberProperty("rows_affected", rowsAffected);
            }
            completeResult();
            if (format.associative()) {
                json.writeNullProperty("rows");
            }
            json.writeEndObject();
        });
    }

    @Override
    public void failed(int code, String message) throws IOException {
        io(() -> {
            if (columns != null) {
                endResult(new Failed(code, message));
                return;
            }
            begin();
            json.writeStartObject();
            if (failuresHaveRows) {
                writeEmptyRows();
            }
            writeError(new Failed(code, message));
            completeResult();
            json.writeEndObject();
        });
        if (stopsAtFailure) {
            throw new StopResultsException();
        }
    }

    /** Writes errors until there are {@code total} results. An open result is ended with the error. */
    public void failRest(int total, int code, String message) throws IOException {
        while (columns != null || written < total) {
            failed(code, message);
        }
    }

    /**
     * Ends the reply.
     *
     * @param error why the whole request failed, or null; a result that is still open gets this error, too
     */
    public void finish(@Nullable Failed error) throws IOException {
        finish(error, null);
    }

    /**
     * Ends the reply, optionally with a sequence number.
     *
     * @param sequenceNumber the request's sequence number; null if the client expects none
     */
    public void finish(@Nullable Failed error, @Nullable Long sequenceNumber) throws IOException {
        io(() -> {
            begin();
            if (columns != null) {
                endResult(error);
            }
            json.writeEndArray();
            if (error != null) {
                writeError(error);
            }
            writeTime(startNanos);
            if (sequenceNumber != null) {
                json.writeNumberProperty("sequence_number", sequenceNumber);
            }
            json.writeEndObject();
            json.close();
        });
    }

    private void begin() {
        if (!begun) {
            begun = true;
            json.writeStartObject();
            json.writeArrayPropertyStart("results");
        }
    }

    private void beginRows(List<ColumnFormat> formats, @Nullable Object @Nullable [] first) {
        writeHead(formats, first);
        json.writeArrayPropertyStart(format.associative() ? "rows" : "values");
        rowsBegun = true;
    }

    /**
     * Begins a result with the names and types of its columns.
     *
     * @param first the first row, null when there is none
     */
    private void writeHead(List<ColumnFormat> formats, @Nullable Object @Nullable [] first) {
        json.writeStartObject();
        if (formats.isEmpty()) {
            return;
        }
        if (!format.associative()) {
            json.writeArrayPropertyStart("columns");
            formats.forEach(column -> json.writeString(column.name()));
            json.writeEndArray();
        }
        json.writeName("types");
        if (format.associative()) {
            json.writeStartObject();
            order.forEach((name, i) -> json.writeStringProperty(name, type(formats, first, i)));
            json.writeEndObject();
        } else {
            json.writeStartArray();
            for (int i = 0; i < formats.size(); i++) {
                json.writeString(type(formats, first, i));
            }
            json.writeEndArray();
        }
    }

    private static String type(List<ColumnFormat> formats, @Nullable Object @Nullable [] first, int i) {
        return formats.get(i).type(first == null ? null : first[i]);
    }

    private void endResult(@Nullable Failed error) {
        List<ColumnFormat> formats = columns;
        if (formats == null) {
            throw new IllegalStateException("a result was ended before its columns were written");
        }
        if (rowsBegun) {
            json.writeEndArray();
        } else {
            writeHead(formats, null);
            if (format.associative()) {
                writeEmptyRows();
            }
        }
        if (error != null) {
            writeError(error);
        }
        completeResult();
        json.writeEndObject();
        columns = null;
        rowsBegun = false;
    }

    private void writeError(Failed error) {
        json.writeStringProperty("error", error.message());
        if (format.errorCodes()) {
            json.writeStringProperty("code", ErrorCode.nameOf(error.code()));
        }
    }

    private void writeEmptyRows() {
        json.writeArrayPropertyStart("rows");
        json.writeEndArray();
    }

    /** Counts a result, and writes the time since the previous one. The first time includes the request's waiting. */
    private void completeResult() {
        writeTime(resultStartNanos);
        resultStartNanos = System.nanoTime();
        written++;
    }

    private void writeTime(long sinceNanos) {
        if (format.timings()) {
            json.writeName("time");
            json.writeNumber(ColumnFormat.number((System.nanoTime() - sinceNanos) / 1e9));
        }
    }

    /** Runs the writes, and unwraps the IOException that Jackson hides: the engine must see that the client is gone. */
    private static void io(Runnable writes) throws IOException {
        try {
            writes.run();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }
}
