package io.lightraft.server.changes;

import io.lightraft.sql.feed.read.FeedEvent;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Writes the feed to a response, one JSON object per line or per server-sent event. Changes are unnamed events, so they
 * are all that {@code onmessage} gets. Every other event is named after its {@code op}.
 */
final class EventWriter {

    /** How long an EventSource waits before it reconnects. */
    private static final int RECONNECT_MILLIS = 1_000;

    private final HttpServletResponse response;
    private final boolean serverSent;
    private boolean begun;

    /** @param serverSent whether to write server-sent events */
    EventWriter(HttpServletResponse response, boolean serverSent) {
        this.response = response;
        this.serverSent = serverSent;
    }

    void write(FeedEvent event) throws IOException {
        switch (event) {
            case FeedEvent.TableChange change -> writeChange(change);
            case FeedEvent.SnapshotRow row -> writeSnapshotRow(row);
            case FeedEvent.Progress progress -> writeProgress(progress);
        }
    }

    private void writeChange(FeedEvent.TableChange change) throws IOException {
        StringBuilder json = new StringBuilder("{");
        text(json, "position", change.position());
        raw(json, "index", change.index());
        text(json, "time", change.time());
        raw(json, "last", change.last());
        text(json, "table", change.table());
        text(json, "op", change.op());
        raw(json, "key", change.key());
        raw(json, "before", change.before());
        raw(json, "after", change.after());
        if (change.columns() != null) {
            raw(json, "columns", change.columns());
        }
        send(null, change.position(), json);
    }

    private void writeSnapshotRow(FeedEvent.SnapshotRow row) throws IOException {
        StringBuilder json = new StringBuilder("{");
        raw(json, "position", null);
        raw(json, "index", null);
        raw(json, "last", row.last());
        text(json, "table", row.table());
        text(json, "op", FeedEvent.SnapshotRow.OP);
        raw(json, "key", row.key());
        raw(json, "before", null);
        raw(json, "after", row.values());
        send(null, null, json);
    }

    private void writeProgress(FeedEvent.Progress progress) throws IOException {
        StringBuilder json = new StringBuilder("{");
        text(json, "position", progress.position());
        text(json, "op", progress.op());
        text(json, "stored", progress.stored());
        send(progress.op(), progress.position(), json);
    }

    /** Ends the response with an error: as its status, or as its last line once it has begun. */
    void fail(int status, String code, String message) throws IOException {
        StringBuilder json = new StringBuilder("{");
        text(json, "op", "error");
        raw(json, "status", status);
        text(json, "error", message);
        text(json, "code", code);
        boolean temporary = status == HttpServletResponse.SC_SERVICE_UNAVAILABLE;
        // An EventSource gives up for good at any status but 200.
        boolean shouldReconnect = serverSent && temporary;
        if (begun || shouldReconnect) {
            send("error", null, json);
            return;
        }
        response.setStatus(status);
        response.setContentType("application/json");
        if (temporary) {
            response.setHeader("Retry-After", "1");
        }
        print(json.append("}\n"));
    }

    void flush() throws IOException {
        response.flushBuffer();
    }

    private void send(@Nullable String name, @Nullable String id, StringBuilder json) throws IOException {
        if (!begun) {
            begin();
        }
        if (!serverSent) {
            print(json.append("}\n"));
            return;
        }
        if (name != null) {
            print("event: " + name + "\n");
        }
        if (id != null) {
            print("id: " + id + "\n");
        }
        print("data: ");
        print(json.append("}\n\n"));
    }

    private void begin() throws IOException {
        begun = true;
        response.setContentType(serverSent ? "text/event-stream" : "application/x-ndjson");
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Accel-Buffering", "no"); // or nginx would hold the events back
        if (serverSent) {
            print("retry: " + RECONNECT_MILLIS + "\n");
        }
    }

    private void print(CharSequence text) throws IOException {
        response.getOutputStream().write(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void text(StringBuilder json, String name, @Nullable String value) {
        if (value != null) {
            JsonStringEncoder.getInstance()
                    .quoteAsString(value, field(json, name).append('"'));
            json.append('"');
        }
    }

    private static void raw(StringBuilder json, String name, @Nullable Object value) {
        field(json, name).append(value);
    }

    private static StringBuilder field(StringBuilder json, String name) {
        return json.append(json.length() > 1 ? ",\"" : "\"").append(name).append("\":");
    }
}
