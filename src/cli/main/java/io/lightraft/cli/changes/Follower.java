package io.lightraft.cli.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.common.Backoff;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.NodeResponse;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the feed and passes it to a sink. After any failure it reads again from the last change that was delivered. */
final class Follower {

    static final String SNAPSHOT = "snapshot";

    private static final String SNAPSHOT_ROW = "r";
    private static final Backoff BACKOFF = Backoff.ofMillis(100, 2_000);

    /** What the user was last told. */
    private enum State {
        DISCONNECTED,
        STANDING_BY,
        FOLLOWING
    }

    private interface ResponseReader {
        void read(BufferedReader lines) throws IOException;
    }

    private final FeedNodes nodes;
    private final @Nullable Consumer consumer;
    private final int batchSize;
    private final Delivery delivery;
    private final PrintStream errors;

    /** Whether a consumer that is new or has lost its position begins with a snapshot. */
    private final boolean consumerTakesSnapshots;

    private boolean needsSnapshot;
    private String position;

    /** Whether the current response has reported a position, and no standby since. */
    private boolean hasBegun;

    private volatile @Nullable Call running;
    private State state = State.DISCONNECTED;
    private int failures;

    Follower(
            FeedNodes nodes,
            @Nullable String after,
            @Nullable Consumer consumer,
            int batchSize,
            Sink sink,
            PrintStream errors) {
        this.nodes = nodes;
        this.consumer = consumer;
        this.batchSize = batchSize;
        this.errors = errors;
        delivery = new Delivery(sink, consumer, errors);
        position = after == null ? "now" : after;
        needsSnapshot = position.equals(SNAPSHOT) && consumer == null;
        consumerTakesSnapshots = position.equals(SNAPSHOT) && consumer != null;
    }

    /** Runs until {@link #stop}, or until the sink is closed. */
    void run() throws IOException {
        nodes.discover(); // a mistake in the URL or the login ends the command here
        Duration pause = Duration.ZERO;
        while (!delivery.awaitStop(pause)) {
            pause = Duration.ZERO;
            try {
                follow();
            } catch (Refusal.PositionLost e) {
                if (!consumerTakesSnapshots) {
                    throw e;
                }
                errors.println("Changes were trimmed before they were delivered; starting again with a snapshot");
                needsSnapshot = true;
            } catch (Refusal e) {
                throw e;
            } catch (IOException e) {
                if (delivery.isStopped()) {
                    return;
                }
                pause = BACKOFF.pauseAfter(++failures);
                errors.println(
                        nodes + ": " + (e.getMessage() == null ? "connection lost" : e.getMessage()) + "; retrying");
                state = State.DISCONNECTED;
                nodes.failOver(delivery::isStopped);
            }
        }
    }

    /** Reads one response. A consumer's ends after a batch, so that it renews its claim however slow the sink is. */
    private void follow() throws IOException {
        if (failures > 0) {
            nodes.discover();
        }
        String wait = "wait=" + FeedNodes.HEARTBEAT.toSeconds() + "s";
        if (needsSnapshot) {
            request(
                    "after=snapshot&wait=0&limit=1" + (consumer == null ? "" : consumer.arguments()),
                    this::readSnapshot);
        } else if (consumer == null) {
            request(wait + "&after=" + URLEncoder.encode(position, UTF_8), this::readChanges);
        } else {
            consumer.store();
            request(wait + "&limit=" + batchSize + consumer.arguments(), this::readChanges);
        }
    }

    private void request(String arguments, ResponseReader reader) throws IOException {
        Call call = new Call(Deadline.NONE);
        running = call;
        if (delivery.isStopped()) {
            return;
        }
        try (NodeResponse response = nodes.read(arguments, call)) {
            reader.read(new BufferedReader(new InputStreamReader(response.body(), UTF_8)));
        }
    }

    private void readChanges(BufferedReader lines) throws IOException {
        Batch batch = new Batch(consumer == null ? "" : consumer.name, batchSize);
        String lastRead = position;
        hasBegun = false;
        for (String line = lines.readLine(); line != null && !delivery.isStopped(); line = lines.readLine()) {
            JsonNode event = FeedNodes.parse(line);
            if (event.has("table")) {
                lastRead = event.path("position").asString();
                batch.add(line, lastRead);
                if (isLastAvailable(event, lines) || batch.isFull()) {
                    deliverChanges(batch, lastRead);
                }
            } else {
                deliverChanges(batch, lastRead);
                if (!delivery.isStopped()) {
                    handleNotice(event);
                }
                if (needsSnapshot) {
                    return;
                }
            }
        }
        deliverChanges(batch, lastRead);
    }

    private void deliverChanges(Batch batch, String lastPosition) throws IOException {
        if (!batch.isEmpty()) {
            delivery.deliver(batch);
            position = lastPosition;
        }
    }

    /** Whether a change ends its transaction, and no further line has arrived yet. */
    private static boolean isLastAvailable(JsonNode change, BufferedReader lines) throws IOException {
        return change.path("last").asBoolean(false) && !lines.ready();
    }

    /** Handles a line that is not a change. */
    private void handleNotice(JsonNode event) throws IOException {
        switch (event.path("op").asString("")) {
            case "position" -> {
                progress(event);
                hasBegun = true;
            }
            case "standby" -> {
                report(State.STANDING_BY);
                hasBegun = false;
            }
            case "error" -> throw failure(event);
            default -> {}
        }
    }

    private void progress(JsonNode event) throws IOException {
        String stored = event.path("stored").asString("");
        if (consumerTakesSnapshots && stored.equals(Consumer.NONE)) {
            needsSnapshot = true;
            return;
        }
        position = event.path("position").asString("");
        if (consumer != null && !hasBegun) {
            consumer.begin(stored, position);
        } else if (consumer != null) {
            consumer.passed(position);
        }
        report(State.FOLLOWING);
    }

    private void readSnapshot(BufferedReader lines) throws IOException {
        try (SnapshotFile rows = new SnapshotFile()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode event = FeedNodes.parse(line);
                switch (event.path("op").asString("")) {
                    case SNAPSHOT_ROW -> rows.add(line);
                    case "position" -> {
                        deliverSnapshot(rows.lines(), event);
                        return;
                    }
                    case "standby" -> {
                        needsSnapshot = false; // the other process takes it
                        return;
                    }
                    case "error" -> throw failure(event);
                    default -> {}
                }
            }
        }
        throw new EOFException("the snapshot is incomplete");
    }

    /** A consumer's receiver may have rows from before, or from an interrupted snapshot, so each table gets a reset. */
    private void deliverSnapshot(BufferedReader rows, JsonNode end) throws IOException {
        Batch batch = new Batch(UUID.randomUUID().toString(), batchSize);
        if (consumer != null) {
            consumer.beginSnapshot(end.path("stored").asString(""));
            for (String table : nodes.watchedTables()) {
                add(batch, resetLine(table));
            }
        }
        for (String row = rows.readLine(); row != null && !delivery.isStopped(); row = rows.readLine()) {
            add(batch, row);
        }
        position = end.path("position").asString("");
        batch.add(positionLine(position), position);
        needsSnapshot = false; // a consumer's next read tells whether it has to start again
        delivery.deliver(batch);
    }

    private void add(Batch batch, String line) throws IOException {
        batch.add(line, null);
        if (batch.isFull()) {
            delivery.deliver(batch);
        }
    }

    private static String positionLine(String position) {
        return JsonMapper.shared()
                .createObjectNode()
                .put("position", position)
                .put("op", "position")
                .toString();
    }

    private static String resetLine(String table) {
        return JsonMapper.shared()
                .createObjectNode()
                .putNull("position")
                .put("table", table)
                .put("op", "reset")
                .toString();
    }

    private static IOException failure(JsonNode error) {
        return Refusal.ifPermanent(
                error.path("status").asInt(0), error.path("error").asString(""));
    }

    private void report(State now) {
        boolean hasChanged = now != state;
        if (hasChanged && now == State.FOLLOWING) {
            errors.println("Following changes after " + position + " at " + nodes);
        } else if (hasChanged && consumer != null) {
            errors.println("Standing by: another process is reading as " + consumer.name);
        }
        state = now;
        failures = 0;
    }

    /** Ends {@link #run} after the delivery that is under way, and gives up the consumer's name. */
    void stop() {
        delivery.stop();
        Call call = running;
        if (call != null) {
            call.cancel();
            delivery.release();
        }
    }
}
