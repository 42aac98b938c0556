package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A consumer that keeps a copy of the watched tables from {@code GET /db/changes}. It moves to the next node when its
 * stream ends, and checks that every change starts from the row that it has.
 */
final class FeedReplica implements AutoCloseable {

    private final ClusterFiles files;
    private final Map<String, Map<List<JsonNode>, JsonNode>> tables = new HashMap<>();
    private final List<JsonNode> applied = new ArrayList<>();
    private final CompletableFuture<Void> reading;

    private volatile boolean closed;
    private volatile int node;

    /** Null until a snapshot is complete. */
    private @Nullable String position;

    private int snapshots;

    FeedReplica(ClusterFiles files) {
        this.files = files;
        reading = CompletableFuture.runAsync(this::run, task -> new Thread(task, "feed-replica").start());
    }

    private void run() {
        while (!closed) {
            try {
                follow();
            } catch (IOException e) {
                node = (node + 1) % ClusterFiles.NODES;
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        }
    }

    private void follow() throws IOException {
        HttpURLConnection request = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + files.http(node) + "/db/changes?wait=100ms&after=" + resumePoint())
                        .toURL()
                        .openConnection();
        try {
            assertThat(request.getResponseCode()).isIn(200, 503);
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(request.getInputStream(), StandardCharsets.UTF_8));
            for (String line = lines.readLine(); !closed; line = lines.readLine()) {
                if (line == null || !line.endsWith("}")) {
                    throw new IOException("the stream has ended");
                } else if (!apply(JsonMapper.shared().readTree(line))) {
                    return;
                }
            }
        } finally {
            request.disconnect();
        }
    }

    private synchronized String resumePoint() {
        if (position == null) {
            tables.clear();
        }
        return position == null ? "snapshot" : position;
    }

    /** Returns false if the tables have to be read again. */
    private synchronized boolean apply(JsonNode event) throws IOException {
        String op = event.get("op").asString();
        switch (op) {
            case "error" -> {
                assertThat(event.get("status").asInt()).as("%s", event).isEqualTo(503);
                throw new IOException(event.toString());
            }
            case "reset", "schema" -> {
                position = null;
                return false;
            }
            case "position" -> snapshots += position == null ? 1 : 0;
            default -> change(event);
        }
        if (!op.equals("r")) {
            position = event.get("position").asString();
        }
        return true;
    }

    private void change(JsonNode event) {
        JsonNode before = event.get("before");
        JsonNode after = event.get("after");
        JsonNode row = after.isNull() ? before : after;
        List<JsonNode> key = event.get("key")
                .valueStream()
                .map(column -> row.get(column.asString()))
                .toList();
        Map<List<JsonNode>, JsonNode> rows =
                tables.computeIfAbsent(event.get("table").asString(), name -> new HashMap<>());
        JsonNode old = after.isNull() ? rows.remove(key) : rows.put(key, after);
        assertThat(String.valueOf(old)).as("the row before %s", event).isEqualTo(before.toString());
        if (position != null) {
            applied.add(event);
        }
    }

    /** The node that it reads from. */
    int node() {
        return node;
    }

    /** How many snapshots it has read to their end. */
    synchronized int snapshots() {
        return snapshots;
    }

    /** Throws what has ended the reading, if anything has. */
    synchronized @Nullable String position() {
        reading.getNow(null);
        return position;
    }

    /** The changes applied so far, without the rows of snapshots. */
    synchronized List<JsonNode> applied() {
        reading.getNow(null);
        return List.copyOf(applied);
    }

    synchronized List<JsonNode> rows(String table) {
        return List.copyOf(tables.getOrDefault(table, Map.of()).values());
    }

    @Override
    public void close() {
        closed = true;
        reading.join();
    }
}
