package io.lightraft.cli.shell;

import io.lightraft.cli.remote.RemoteCommand.Node;
import io.lightraft.common.HttpClients;
import io.lightraft.common.LargeJson;
import io.lightraft.server.hrana.PortableBaton;
import io.lightraft.sql.Session;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.Headers;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A session on a node, as a Hrana stream. It keeps a copy of the session's state, so that a new stream, on any node, begins
 * with the same PRAGMAs and {@code last_insert_rowid()}.
 */
final class RemoteStream {

    static final ObjectReader JSON = LargeJson.MAPPER.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /** JSON has no infinity, but this is too large for a double. */
    private static final BigDecimal INFINITY = new BigDecimal("9e999");

    private final ClusterConnection connection;
    private final Supplier<ReadOptions> options;
    private Settings settings;
    private long lastInsertRowid;
    private long changes;
    /** Null until the stream is opened. Volatile because a shutdown hook closes the stream. */
    private volatile @Nullable String baton;

    RemoteStream(ClusterConnection connection, Supplier<ReadOptions> options, Settings settings) {
        this.connection = connection;
        this.options = options;
        this.settings = settings;
    }

    /** The entries of a cursor's response, read as they arrive. */
    final class Cursor implements AutoCloseable {

        private final Response response;
        private @Nullable JsonParser parser;

        private Cursor(Response response) {
            this.response = response;
        }

        /** Returns the next entry, or null at the end. */
        @Nullable
        JsonNode next() throws StreamFailure {
            try {
                parser = parser == null ? JSON.createParser(response.body().byteStream()) : parser;
                JsonNode entry = parser.nextToken() == null ? null : JSON.readTree(parser);
                if (entry != null && entry.has("baton")) {
                    baton = entry.path("baton").stringValue(null);
                    return next();
                }
                return entry;
            } catch (JacksonException e) {
                throw lost();
            }
        }

        @Override
        public void close() {
            response.close();
        }
    }

    /**
     * Runs statements until one fails.
     *
     * @param key an idempotency key, or null
     */
    Cursor run(List<Statement> statements, @Nullable String key) throws StreamFailure {
        ObjectNode body = JSON.createObjectNode();
        ArrayNode steps = body.putObject("batch").putArray("steps");
        for (Statement statement : statements) {
            ObjectNode step = steps.addObject();
            if (steps.size() > 1) {
                step.putObject("condition").put("type", "ok").put("step", steps.size() - 2);
            }
            write(statement, step.putObject("stmt"));
        }
        Node node = connection.node();
        if (key != null) {
            Headers headers = node.login()
                    .newBuilder()
                    .addUnsafeNonAscii("Idempotency-Key", key)
                    .build();
            node = new Node(node.url(), headers, node.client());
        }
        return new Cursor(post(node, "cursor", body));
    }

    /**
     * The answer to statements without rows.
     *
     * @param error the first error; a missing node if there was none
     */
    record Outcome(JsonNode error, boolean inTransaction) {}

    /** Runs statements without rows, and asks in the same request whether a transaction is open after them. */
    Outcome execute(List<Statement> statements) throws StreamFailure {
        ObjectNode body = JSON.createObjectNode();
        ArrayNode requests = body.putArray("requests");
        for (Statement statement : statements) {
            write(statement, requests.addObject().put("type", "execute").putObject("stmt"));
        }
        requests.addObject().put("type", "get_autocommit");
        try (Response response = post(connection.node(), "pipeline", body)) {
            JsonNode reply = ClusterConnection.json(response);
            baton = reply.path("baton").stringValue(null);
            JsonNode last = reply.path("results").path(statements.size());
            return new Outcome(
                    reply.findPath("error"), !last.at("/response/is_autocommit").asBoolean(true));
        } catch (IOException e) {
            throw lost();
        }
    }

    boolean isOpen() {
        return baton != null;
    }

    /** Opens the stream, unless it is open. Nothing of the user's has run if this fails. */
    void open() throws StreamFailure {
        if (baton != null) {
            return;
        }
        try {
            baton = PortableBaton.of(new Session.State(lastInsertRowid, changes, settings, false));
            execute(List.of());
            if (baton == null) { // a node of an older release
                execute(Stream.of(Setting.values())
                        .filter(setting -> settings.has(setting) || setting == Setting.FOREIGN_KEYS)
                        .map(setting -> Statement.of("PRAGMA " + setting.pragma() + "=" + settings.has(setting)))
                        .toList());
            }
        } catch (StreamFailure e) {
            baton = null;
            throw e.kind() == StreamFailure.Kind.LOST ? unreachable() : e;
        }
    }

    /** Follows the effect of a statement that has succeeded. */
    void succeeded(SqlText text, JsonNode end, boolean inTransaction) {
        Setting setting = text.kind() == SqlText.Kind.SETTING ? text.setting() : null;
        boolean ignored = setting == Setting.DEFER_FOREIGN_KEYS || setting == Setting.FOREIGN_KEYS && inTransaction;
        if (setting != null && !ignored) {
            settings = settings.with(setting, text.on());
        }
        if (end.hasNonNull("last_insert_rowid")) {
            lastInsertRowid = Long.parseLong(end.path("last_insert_rowid").asString());
        }
        if (text.head().countsRows()) {
            changes = end.path("affected_row_count").asLong(0);
        }
    }

    /** Ends the stream, which rolls back its transaction. If the node doesn't hear of it, a timeout does that. */
    synchronized void close() {
        String last = baton;
        baton = null;
        if (last != null) {
            ObjectNode body = JSON.createObjectNode().put("baton", last);
            body.putArray("requests").addObject().put("type", "close");
            try {
                connection.briefly().send("/v3/pipeline", bytes(body)).close();
            } catch (IOException e) {
                // See above.
            }
        }
    }

    private Response post(Node node, String route, ObjectNode body) throws StreamFailure {
        ReadOptions read = options.get();
        Duration freshness = read.freshness();
        String path = "/v3/" + route + "?level=" + read.level().name().toLowerCase(Locale.ROOT)
                + (freshness == null ? "" : "&freshness=" + freshness.toMillis() + "ms");
        Response response;
        try {
            response = node.send(path, bytes(body.put("baton", baton)));
        } catch (ConnectException | SSLHandshakeException e) {
            throw unreachable();
        } catch (IOException e) {
            throw lost();
        }
        if (response.code() == 200) {
            return response;
        }
        try (response) {
            String text = response.body().string();
            JsonNode error = text.startsWith("{") ? JSON.readTree(text) : JSON.missingNode();
            // Any other server error, such as a proxy's, doesn't say whether the request ran.
            boolean unavailable = response.code() == 503 && (error.has("code") || error.has("detail"));
            if (response.code() >= 500 && !unavailable) {
                throw lost();
            }
            String message = error.path("error").asString(error.path("detail").asString(text.strip()));
            throw new StreamFailure(unavailable ? StreamFailure.Kind.UNREACHABLE : StreamFailure.Kind.REFUSED, message);
        } catch (IOException | JacksonException e) {
            throw lost();
        }
    }

    private StreamFailure unreachable() {
        return new StreamFailure(StreamFailure.Kind.UNREACHABLE, "cannot connect to " + connection.address() + ".");
    }

    StreamFailure lost() {
        return new StreamFailure(StreamFailure.Kind.LOST, "the connection to " + connection.address() + " was lost.");
    }

    private static RequestBody bytes(ObjectNode body) {
        byte[] bytes = LargeJson.MAPPER.writeValueAsBytes(body);
        return HttpClients.body(new ByteArrayInputStream(bytes), bytes.length);
    }

    private static void write(Statement statement, ObjectNode json) {
        ArrayNode args = json.put("sql", statement.sql()).putArray("args");
        for (Object value : statement.positional()) {
            ObjectNode arg = args.addObject();
            if (value instanceof Double real) {
                arg.put("type", "float");
                if (real.isInfinite()) {
                    arg.put("value", real > 0 ? INFINITY : INFINITY.negate());
                } else {
                    arg.put("value", real);
                }
            } else if (value instanceof byte[] blob) {
                arg.put("type", "blob").put("base64", Base64.getEncoder().encodeToString(blob));
            } else if (value == null) {
                arg.put("type", "null");
            } else {
                arg.put("type", value instanceof Long ? "integer" : "text").put("value", value.toString());
            }
        }
    }

    static List<Column> columns(JsonNode entry) {
        return entry.path("cols")
                .valueStream()
                .map(column -> new Column(column.path("name").asString(""), null))
                .toList();
    }

    static @Nullable Object[] row(JsonNode entry) {
        JsonNode row = entry.path("row");
        @Nullable Object[] values = new Object[row.size()];
        for (int i = 0; i < values.length; i++) {
            JsonNode value = row.get(i).path("value");
            values[i] = switch (row.get(i).path("type").asString()) {
                case "integer" -> Long.valueOf(value.asString());
                case "float" -> Double.valueOf(value.numberValue().doubleValue());
                case "text" -> value.asString();
                case "blob" ->
                    Base64.getDecoder().decode(row.get(i).path("base64").asString());
                default -> null;
            };
        }
        return values;
    }
}
