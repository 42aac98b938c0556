package io.lightraft.cli.shell;

import io.lightraft.cli.remote.NodeClient;
import io.lightraft.cli.remote.NodeFinder;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.server.shell.ShellOutput;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The shell's node and login, and the request that Ctrl-C cancels. Only {@link #cancel} is for other threads. */
final class ClusterConnection {

    private static final int UNAUTHORIZED = 401;
    private static final Duration MEMBERS_TIMEOUT = Duration.ofSeconds(3);

    private final NodeFinder finder;
    private volatile Call running = new Call(Deadline.NONE);
    private volatile boolean cancelled;

    ClusterConnection(NodeFinder finder) {
        this.finder = finder;
    }

    NodeClient node() {
        return finder.current();
    }

    /** The current node's address, for messages. */
    String address() {
        return node().address().toString();
    }

    /** Returns a call without a time limit, which ends with {@link #cancel}. */
    Call newCall() {
        Call call = new Call(Deadline.NONE);
        watch(call);
        return call;
    }

    /** Makes {@link #cancel} end this call. */
    void watch(Call call) {
        running = call;
        if (cancelled) {
            call.cancel();
        }
    }

    /**
     * Continues as another user, if the node accepts the login.
     *
     * @return whether it did
     */
    boolean logIn(String authorization) throws IOException {
        if (defaultSettings(node().as(authorization)).isEmpty()) {
            return false;
        }
        finder.logIn(authorization);
        return true;
    }

    /** Returns the settings that the cluster's sessions begin with, or empty if a valid login is missing. */
    Optional<Settings> defaultSettings() throws IOException {
        return defaultSettings(node());
    }

    private Optional<Settings> defaultSettings(NodeClient node) throws IOException {
        try {
            List<?> rows = queryLocally(node, "PRAGMA foreign_keys", newCall());
            boolean checksForeignKeys = rows.equals(List.of(List.of(1L)));
            return Optional.of(Settings.NONE.with(Setting.FOREIGN_KEYS, checksForeignKeys));
        } catch (NodeClient.ErrorResponse e) {
            if (e.status() == UNAUTHORIZED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Reads the node's own data, outside the session and without a quorum. Each row is a list. */
    static List<?> queryLocally(NodeClient node, String sql, Call call) throws IOException {
        Map<?, ?> reply =
                node.getJson("/db/query?level=none&q=" + URLEncoder.encode(sql, StandardCharsets.UTF_8), call);
        Map<?, ?> result = firstResult(reply);
        if (result.get("error") instanceof String message) {
            throw new IOException(message);
        }
        return result.get("values") instanceof List<?> rows ? rows : List.of();
    }

    private static Map<?, ?> firstResult(Map<?, ?> reply) throws IOException {
        List<?> results = reply.get("results") instanceof List<?> list ? list : List.of();
        if (!results.isEmpty() && results.get(0) instanceof Map<?, ?> result) {
            return result;
        }
        throw new IOException("the node can't answer queries yet");
    }

    void learnMembers() {
        try {
            finder.learnMembers(MEMBERS_TIMEOUT);
        } catch (IOException e) {
            // The members known so far remain.
        }
    }

    /**
     * Moves to another node.
     *
     * @return whether the node has changed
     */
    boolean move() {
        boolean moved = finder.failOver(this::isCancelled);
        if (moved) {
            learnMembers();
        }
        return moved;
    }

    /** Like {@link #move()}, and tells the user. */
    boolean move(ShellOutput out) throws IOException {
        String before = address();
        boolean moved = move();
        if (moved) {
            out.notice("Node " + before + " is unavailable. Connected to " + address() + ".\n");
        }
        return moved;
    }

    /** Ends the running request, and all further ones until {@link #resume}. The node then cancels their statements. */
    void cancel() {
        cancelled = true;
        running.cancel();
    }

    boolean isCancelled() {
        return cancelled;
    }

    void resume() {
        cancelled = false;
    }
}
