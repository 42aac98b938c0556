package io.lightraft.server.hrana;

import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.NodeClient;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import okhttp3.Call;
import okhttp3.Headers;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import org.springframework.web.HttpRequestHandler;

/**
 * Answers the heartbeats of drivers that stay with HTTP. A proxy may hold a reply back until it is complete, so there a
 * heartbeat is a request of its own, which asks about the one that the driver waits for. Thread-safe.
 */
final class HttpHeartbeats {

    /** Gives a request the name by which heartbeats ask about it. */
    static final String REQUEST_HEADER = "Lightraft-Request";

    /** In a heartbeat it has that name, and in the response the {@link Answer}. */
    private static final String HEADER = "Lightraft-Heartbeat";

    private static final long PEER_TIMEOUT_MILLIS = 500;

    /** The header makes it a heartbeat. As a pipeline, it would do nothing. */
    private static final String BODY = "{\"requests\":[{\"type\":\"close\"}]}";

    private enum Answer {
        WORKING,
        STALLED,
        /** No node has the request: it never arrived, or it has been answered. */
        MISSING,
        /** A node that may have the request could not be asked. */
        UNKNOWN;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Answer of(@Nullable String text) {
            return Arrays.stream(values())
                    .filter(answer -> answer.text().equals(text))
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }

    private final HranaApi.Node node;
    private final NodeClient peers;
    private final Map<String, RunningRequest> running = new ConcurrentHashMap<>();

    HttpHeartbeats(HranaApi.Node node, NodeClient peers) {
        this.node = node;
        this.peers = peers;
    }

    /** Makes a request known to its heartbeats until the result is closed. Only the driver's requests have any. */
    Registration register(HttpServletRequest request) {
        return new Registration(request.getHeader(REQUEST_HEADER));
    }

    final class Registration implements AutoCloseable {
        final RunningRequest request = new RunningRequest();
        private final @Nullable String name;

        private Registration(@Nullable String name) {
            this.name = name;
            if (name != null) {
                running.put(name, request);
            }
        }

        boolean hasLeaseExpired() {
            return name != null && request.hasLeaseExpired();
        }

        boolean blocksOthersForSilentClient() {
            return name != null && request.blocksOthersForSilentClient(node);
        }

        @Override
        public void close() {
            if (name != null) {
                running.remove(name, request);
            }
        }
    }

    /** Returns a handler that answers heartbeats, and passes all other requests on. */
    HttpRequestHandler before(HttpRequestHandler others) {
        return (request, response) -> {
            String name = request.getHeader(HEADER);
            if (name == null) {
                others.handleRequest(request, response);
            } else {
                response.setHeader(HEADER, answer(name, request).text());
            }
        };
    }

    private Answer answer(String name, HttpServletRequest heartbeat) {
        RunningRequest request = running.get(name);
        if (request != null) {
            request.heardFromClient();
            return request.canProgress(node.status().get()) ? Answer.WORKING : Answer.STALLED;
        }
        return heartbeat.getHeader(StreamForwarding.FORWARDED) == null ? askPeers(name, heartbeat) : Answer.MISSING;
    }

    /** A load balancer sends a request and its heartbeats to different nodes. */
    private Answer askPeers(String name, HttpServletRequest heartbeat) {
        Answer otherwise = Answer.MISSING;
        for (MemberStatus peer : node.status().get().members()) {
            if (peer.member().nodeId().equals(node.id()) || Boolean.FALSE.equals(peer.reachable())) {
                continue;
            }
            Answer answer = ask(peer.member().httpAddress(), name, heartbeat);
            if (answer == Answer.UNKNOWN) {
                otherwise = answer;
            } else if (answer != Answer.MISSING) {
                return answer;
            }
        }
        return otherwise;
    }

    private Answer ask(String address, String name, HttpServletRequest heartbeat) {
        Headers.Builder headers =
                new Headers.Builder().add(StreamForwarding.FORWARDED, "1").addUnsafeNonAscii(HEADER, name);
        Call call = peers.forward(address, heartbeat, headers, BODY.getBytes(StandardCharsets.UTF_8));
        call.timeout().timeout(PEER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        try (Response response = call.execute()) {
            return Answer.of(response.header(HEADER));
        } catch (IOException e) {
            return Answer.UNKNOWN;
        }
    }
}
