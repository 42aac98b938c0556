package io.lightraft.jdbc.hrana;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The reply of a node over HTTP, parsed from JSON as it arrives. */
final class JsonReply extends ReplyReader {

    private static final ServerError NO_REASON =
            new ServerError("the node rejected the request without giving a reason", "", null);

    private final NetworkStream stream;
    private final NodeSocket socket;
    private final JsonReader json;
    private final Call call;

    /** Whether the last line has come. A proxy may give a cut reply a proper end. */
    private boolean isWhole;

    JsonReply(NetworkStream stream, NodeSocket socket, InputStream body, Call call) throws IOException {
        super(stream, call);
        this.socket = socket;
        this.stream = stream;
        this.json = new JsonReader(body);
        this.call = call;
        stream.state.baton = (String) readObject().get("baton");
    }

    @Override
    protected Part readPart() throws IOException {
        if (!json.hasMore()) {
            if (!isWhole) {
                throw new EOFException("the reply is incomplete");
            }
            return Part.END_OF_REPLY;
        }
        String type = readFields();
        isWhole = type.equals("replication_index");
        if (type.equals("error")) {
            throw new RefusedException(error == null ? NO_REASON : error);
        }
        return switch (type) {
            case "step_begin" -> Part.BEGIN;
            case "step_error" -> Part.FAILURE;
            default -> Part.OTHER;
        };
    }

    /** Stores the fields of a part in this reply and in the stream's state. Returns the part's type. */
    private String readFields() throws IOException {
        String type = "";
        json.beginObject();
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            switch (name) {
                case "type" -> type = json.string();
                case "step" -> step = readNumber().intValue();
                case "portable_baton" -> stream.state.portableBaton = json.string();
                case "may_defer_commit" -> {
                    skipValue();
                    stream.state.mayDeferCommit = true;
                }
                case "transaction_state" ->
                    transaction = TransactionState.of(readNumber().intValue());
                case "cols" -> columns = readColumns();
                case "error" -> error = ServerError.of(json.value());
                default -> skipValue();
            }
        }
        return type;
    }

    private List<Column> readColumns() throws IOException {
        List<Column> read = new ArrayList<>();
        json.beginArray();
        while (json.hasNext()) {
            read.add(Column.of(readObject()));
        }
        return read;
    }

    @Override
    protected @Nullable Object @Nullable [] readRow() throws IOException {
        json.beginObject();
        @Nullable Object @Nullable [] row = null;
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            switch (name) {
                case "row" -> row = readValues();
                case "affected_row_count" -> changedRows = readNumber().longValue();
                case "last_insert_rowid" -> {
                    Object rowid = json.value();
                    insertedRowid = rowid == null ? null : Long.valueOf(rowid.toString());
                }
                case "error" -> error = ServerError.of(json.value());
                default -> skipValue();
            }
        }
        return row;
    }

    private @Nullable Object[] readValues() throws IOException {
        @Nullable Object[] row = new Object[columns.size()];
        json.beginArray();
        for (int i = 0; json.hasNext(); i++) {
            row[i] = readValue();
        }
        return row;
    }

    private @Nullable Object readValue() throws IOException {
        String type = "";
        Object value = null;
        json.beginObject();
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            switch (name) {
                case "type" -> type = json.string();
                case "value", "base64" -> value = json.value();
                default -> skipValue();
            }
        }
        if (value == null) {
            return null;
        }
        return switch (type) {
            case "integer" -> Long.valueOf(value.toString());
            case "float" -> value instanceof Number number ? number.doubleValue() : Double.valueOf(value.toString());
            case "blob" -> Base64.getDecoder().decode(value.toString());
            default -> value.toString();
        };
    }

    private void skipValue() throws IOException {
        json.value();
    }

    /** Reads a number, and takes null for 0. */
    private Number readNumber() throws IOException {
        Object value = json.value();
        return value == null ? Long.valueOf(0) : (Number) value;
    }

    private Map<?, ?> readObject() throws IOException {
        return json.value() instanceof Map<?, ?> map ? map : Map.of();
    }

    @Override
    protected IOException failure(IOException e) {
        return stream.failure(e, call);
    }

    @Override
    public void deadline(Deadline deadline) {
        socket.deadline(deadline);
    }
}
