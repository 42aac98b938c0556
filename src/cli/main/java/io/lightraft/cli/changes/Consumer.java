package io.lightraft.cli.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.jdbc.hrana.ErrorCause;
import io.lightraft.jdbc.hrana.ServerError;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A named consumer's position in the cluster, and its claim to the name. */
final class Consumer {

    /** The stored position of a new name. */
    static final String NONE = "-";

    /** How often to store a position that has only passed the changes of other tables, so that those can be trimmed. */
    private static final Duration QUIET_INTERVAL = Duration.ofMinutes(1);

    /** Well within the 15 seconds for which a read reserves the name. */
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(3);

    final String name;

    private final FeedNodes nodes;
    private final String holder = UUID.randomUUID().toString();

    /** The stored position; null if it is not known, as before a stream's first line. */
    private @Nullable String stored;

    /** The position up to which everything has been delivered. */
    private String reached = NONE;

    private boolean exists;
    private long storedNanos = System.nanoTime();
    private long renewedNanos = System.nanoTime();

    Consumer(FeedNodes nodes, String name) {
        this.nodes = nodes;
        this.name = name;
    }

    String arguments() {
        return "&consumer=" + URLEncoder.encode(name, UTF_8) + "&holder=" + holder;
    }

    /**
     * Takes note of a stream's first position.
     *
     * @param from the stored position, or {@code -} for a new name
     */
    void begin(String from, String position) throws IOException {
        if (from.equals(NONE) && exists) {
            throw new Refusal("the consumer " + name + " was removed. Start again to continue with new changes");
        }
        stored = from;
        reached = position;
        renewedNanos = System.nanoTime();
        if (from.equals(NONE)) {
            store();
        }
        exists = true;
    }

    /** Takes note of the stored position, which stays until a snapshot has been delivered. */
    void beginSnapshot(String from) {
        stored = from;
        reached = from;
        exists = true;
    }

    /**
     * Renews the claim to the name if that is due.
     *
     * @throws IOException if another process has the name now, or somebody has moved its position
     */
    void keepName() throws IOException {
        if (System.nanoTime() - renewedNanos < RENEWAL_INTERVAL.toNanos()) {
            return;
        }
        if (!nodes.probe(arguments()).path("stored").asString("").equals(stored)) {
            stored = null;
            throw new IOException("another process has taken over or moved the consumer " + name);
        }
        renewedNanos = System.nanoTime();
    }

    /** Returns the statement that stores a position. */
    String moveTo(String position) {
        return "PRAGMA consumed='" + name + " " + stored + " " + position + "'";
    }

    void delivered(String position) throws IOException {
        reached = position;
        store();
    }

    /** Takes note that there are no further changes for this consumer up to the position. */
    void passed(String position) throws IOException {
        reached = position;
        if (System.nanoTime() - storedNanos > QUIET_INTERVAL.toNanos()) {
            store();
        }
    }

    /** Stores the position reached. If the node fails, call it again at another one, to avoid delivering twice. */
    void store() throws IOException {
        String from = stored;
        if (from == null || from.equals(reached)) {
            return;
        }
        String sql = moveTo(reached);
        byte[] body = JsonMapper.shared().writeValueAsBytes(List.of(sql));
        JsonNode result = nodes.post("/db/execute?error_codes", body).at("/results/0");
        if (result.has("error")) {
            throw failure(new ServerError(
                    result.path("error").asString(""), result.path("code").asString(""), null));
        }
        stored = reached;
        storedNanos = System.nanoTime();
    }

    private IOException failure(ServerError error) {
        if (error.cause() == ErrorCause.POSITION_MOVED) {
            stored = null;
            return new IOException("the position of " + name + " was stored already, perhaps by another process");
        }
        if (error.cause() == ErrorCause.POSITION_UNAVAILABLE) {
            stored = null; // the next read tells whether anything was missed
            return new IOException(error.message());
        }
        boolean mayPass = exists || error.cause() == ErrorCause.OUTCOME_UNKNOWN;
        return mayPass ? new IOException(error.message()) : new Refusal(error.message());
    }

    /** Lets a process that stands by take over at once. */
    void release() throws IOException {
        nodes.release(arguments());
    }
}
