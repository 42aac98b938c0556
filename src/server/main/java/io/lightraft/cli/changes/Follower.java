package io.lightraft.cli.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.common.Backoff;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.NodeResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the feed and passes it to a sink. After any failure it reads again from the last change that was delivered. */
final class Follower {

    private static final int MAX_BATCH_CHARS = 1 << 20;
    private static final Backoff NODE_BACKOFF = Backoff.ofMillis(100, 2_000);
    private static final Backoff SINK_BACKOFF = Backoff.ofMillis(100, 30_000);

    interface Sink {

        /**
         * Takes changes, each a JSON object. Returns false if nobody will ever take any again.
         *
         * @throws IOException if they should be offered again
         */
        boolean accept(List<String> changes) throws IOException;
    }

    private static final class SinkFailure extends IOException {

        SinkFailure(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private final FeedNodes nodes;
    private final String filter;
    private final @Nullable Consumer consumer;
    private final int batchSize;
    private final Sink sink;
    private final PrintStream errors;
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** The tables of which an unfinished snapshot has delivered rows. */
    private final Set<String> snapshotTables = new LinkedHashSet<>();

    private String position;
    private volatile @Nullable Call running;
    private boolean connected;
    private boolean standby;
    private int nodeFailures;
    private int sinkFailures;

    Follower(
            FeedNodes nodes,
            List<String> tables,
            @Nullable String after,
            @Nullable Consumer consumer,
            int batchSize,
            Sink sink,
            PrintStream errors) {
        this.nodes = nodes;
        this.consumer = consumer;
        this.batchSize = batchSize;
        this.sink = sink;
        this.errors = errors;
        position = after == null ? "now" : after;
        filter = tables.isEmpty()
                ? ""
                : tables.stream()
                        .map(table -> URLEncoder.encode(table, UTF_8))
                        .collect(Collectors.joining(",", "&tables=", ""));
    }

    /** Runs until {@link #stop}, or until the sink is closed. */
    void run() throws IOException, InterruptedException {
        nodes.discover(); // a mistake in the URL or the login ends the command here
        long pause = 0;
        while (!stopped.await(pause, TimeUnit.MILLISECONDS)) {
            try {
                follow();
                pause = 0;
            } catch (Refusal e) {
                throw e;
            } catch (SinkFailure e) {
                pause = SINK_BACKOFF.pauseAfter(++sinkFailures).toMillis();
                errors.println(e.getMessage() + "; retrying in " + pause + " ms");
            } catch (IOException e) {
                if (isStopped() || Thread.interrupted()) {
                    return;
                }
                pause = NODE_BACKOFF.pauseAfter(++nodeFailures).toMillis();
                errors.println(
                        nodes + ": " + (e.getMessage() == null ? "connection lost" : e.getMessage()) + "; retrying");
                connected = false;
                nodes.failOver(this::isStopped);
            }
        }
    }

    /** Reads one response. A consumer's ends after a batch, so that it renews its claim however slow the sink is. */
    private void follow() throws IOException {
        if (nodeFailures > 0) {
            nodes.discover();
        }
        if (consumer != null) {
            consumer.store();
        }
        restartSnapshot();
        String path = "/db/changes?wait=" + FeedNodes.HEARTBEAT.toSeconds() + "s" + filter
                + (consumer == null
                        ? "&after=" + URLEncoder.encode(position, UTF_8)
                        : "&limit=" + batchSize + consumer.arguments());
        Call call = new Call(Deadline.NONE);
        running = call;
        if (isStopped()) {
            return;
        }
        try (NodeResponse response = nodes.read(path, call)) {
            read(new BufferedReader(new InputStreamReader(response.body(), UTF_8)));
        }
    }

    /** Withdraws the rows of an interrupted snapshot. Some may have been deleted before the next one is taken. */
    private void restartSnapshot() throws IOException {
        for (String table : snapshotTables) {
            sink.accept(List.of(JsonMapper.shared()
                    .createObjectNode()
                    .putNull("position")
                    .put("table", table)
                    .put("op", "reset")
                    .toString()));
        }
        snapshotTables.clear();
    }

    private void read(BufferedReader lines) throws IOException {
        Batch batch = new Batch();
        boolean begun = false;
        for (String line = lines.readLine(); line != null && !isStopped(); line = lines.readLine()) {
            JsonNode event = FeedNodes.parse(line);
            if (event.has("table")) {
                batch.add(line, event);
                if (batch.isFull() || (event.path("last").asBoolean(false) && !lines.ready())) {
                    batch.deliver();
                }
                continue;
            }
            batch.deliver();
            switch (event.path("op").asString("")) {
                case "position" -> {
                    progress(line, event, begun);
                    begun = true;
                }
                case "standby" -> {
                    report(true);
                    begun = false;
                }
                case "error" ->
                    throw Refusal.ifPermanent(
                            event.path("status").asInt(0), event.path("error").asString(""));
                default -> {}
            }
        }
        batch.deliver();
    }

    private void progress(String line, JsonNode event, boolean begun) throws IOException {
        if (position.equals("snapshot")) {
            sink.accept(List.of(line)); // marks the snapshot's end, and says where to resume
            snapshotTables.clear();
        }
        position = event.path("position").asString("");
        if (consumer != null && !begun) {
            consumer.begin(event.path("stored").asString(""), position);
        } else if (consumer != null) {
            consumer.passed(position);
        }
        report(false);
    }

    private void report(boolean isStandby) {
        if (isStandby && !(connected && standby) && consumer != null) {
            errors.println("Standing by: another process is reading as " + consumer.name);
        } else if (!isStandby && (standby || !connected)) {
            errors.println("Following changes after " + position + " at " + nodes);
        }
        standby = isStandby;
        connected = true;
        nodeFailures = 0;
    }

    /** The changes that have been read, but not delivered. */
    private final class Batch {

        private final List<String> lines = new ArrayList<>();
        private long chars;
        private String end = "";

        void add(String line, JsonNode change) {
            lines.add(line);
            chars += line.length();
            if (change.hasNonNull("position")) {
                end = change.path("position").asString();
            } else {
                snapshotTables.add(change.path("table").asString());
            }
        }

        boolean isFull() {
            return lines.size() >= batchSize || chars >= MAX_BATCH_CHARS;
        }

        /** Holds the lock that {@link #stop} needs, so that a stop never comes between delivering and storing. */
        void deliver() throws IOException {
            synchronized (Follower.this) {
                if (lines.isEmpty() || isStopped()) {
                    return;
                }
                if (!offer()) {
                    stopped.countDown();
                } else if (!end.isEmpty()) {
                    position = end;
                    if (consumer != null) {
                        consumer.delivered(end);
                    }
                }
                lines.clear();
                chars = 0;
            }
        }

        private boolean offer() throws SinkFailure {
            try {
                boolean open = sink.accept(lines);
                sinkFailures = 0;
                return open;
            } catch (IOException e) {
                throw new SinkFailure(e);
            }
        }
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Ends {@link #run} after the delivery that is under way, and gives up the consumer's name. */
    void stop() {
        stopped.countDown();
        Call call = running;
        if (call == null) {
            return;
        }
        call.cancel();
        if (consumer != null) {
            synchronized (this) {
                try {
                    consumer.release();
                } catch (IOException e) {
                    // The name expires by itself.
                }
            }
        }
    }
}
