package io.lightraft.server.hrana;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.NodeClient;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.parameter.Parameters;
import io.lightraft.sql.SqlEngine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.web.HttpRequestHandler;

/** The paths of the http port for libSQL's clients, which speak Hrana. Has to be closed before the engine. */
public final class HranaApi implements AutoCloseable {

    private final ClientStreams streams;
    private final FrameEndpoint frames;
    private final StreamForwarding forwarding;
    private final HttpHeartbeats heartbeats;
    private final BodyReader bodies;
    private final ClientWatch clients;
    private final List<Route> routes;

    /**
     * This node, and its view of the cluster.
     *
     * @param leadership called after every transaction, so unlike {@code status} it must be cheap
     * @param contendedIdle how long a transaction may be idle while others wait for it
     * @param isAwaited whether others wait for a transaction of a client. It may have to ask the leader
     */
    public record Node(
            NodeId id,
            Supplier<ReplicaStatus> status,
            Supplier<Leadership> leadership,
            Duration contendedIdle,
            Predicate<String> isAwaited) {

        private static final Duration HEARTBEAT = Duration.ofSeconds(1);
        private static final int MISSED_HEARTBEATS = 4;
        private static final Duration MIN_SILENCE = HEARTBEAT.multipliedBy(MISSED_HEARTBEATS);

        /**
         * How long a client may have been silent when its request ends with a lock that others want. It is a little less than the limit of a
         * holder, so that a vanished client's waiters end together with its holder.
         */
        Duration maxClientSilence() {
            return Collections.max(List.of(contendedIdle.minus(HEARTBEAT), MIN_SILENCE));
        }
    }

    /**
     * Creates the routes of a node.
     *
     * @param nodes forwards requests whose streams are on other nodes
     */
    public HranaApi(
            Node node, SqlEngine engine, BodyReader bodies, ClientWatch clients, NodeClient nodes, Login login) {
        this.bodies = bodies;
        this.clients = clients;
        streams = new ClientStreams(engine, node.id());
        frames = new FrameEndpoint(streams, node, bodies, clients, login);
        forwarding = new StreamForwarding(node.status(), nodes, clients);
        heartbeats = new HttpHeartbeats(node, nodes);
        routes = createRoutes();
    }

    private List<Route> createRoutes() {
        HttpRequestHandler pipeline = withBatons(PipelineReply::new, "application/json");
        HttpRequestHandler cursor = withBatons(
                (body, stream, baton, json) -> new CursorReply(body, stream, baton, json, frames.readiness),
                "text/plain");
        HttpRequestHandler execute =
                withoutBatons((body, stream, baton, json) -> new Version1Reply(body, stream, json, false));
        HttpRequestHandler batch =
                withoutBatons((body, stream, baton, json) -> new Version1Reply(body, stream, json, true));
        String version = HranaApi.class.getPackage().getImplementationVersion();
        HttpRequestHandler supported = text("This node supports libSQL's protocol (Hrana) over HTTP, with JSON.");
        return List.of(
                new Route("/v1", UserRole.ANYBODY, supported),
                new Route("/v1/execute", UserRole.READ, execute),
                new Route("/v1/batch", UserRole.READ, batch),
                new Route("/v2", UserRole.ANYBODY, supported),
                new Route("/v3", UserRole.ANYBODY, supported),
                new Route("/v2/pipeline", UserRole.READ, pipeline),
                new Route("/v3/pipeline", UserRole.READ, heartbeats.before(pipeline)),
                new Route("/v3/cursor", UserRole.READ, cursor),
                new Route(Frames.PATH, UserRole.READ, Parameters.NONE.checkedBefore(frames)),
                new Route("/", UserRole.READ, root()),
                new Route("/health", UserRole.ANYBODY, text("")),
                new Route("/version", UserRole.ANYBODY, text(version == null ? "Lightraft" : "Lightraft " + version)));
    }

    /** Any method but POST comes from a person with a browser, or from a health check. */
    private HttpRequestHandler root() {
        HttpRequestHandler statements = withoutBatons(SimpleReply::new);
        HttpRequestHandler welcome =
                text("This is a Lightraft node (replicated SQLite). GET /openapi.yaml describes its API.\n");
        return (request, response) -> {
            HttpRequestHandler handler = request.getMethod().equals("POST") ? statements : welcome;
            handler.handleRequest(request, response);
        };
    }

    /** Returns a handler whose clients can continue their streams in later requests. */
    private HttpRequestHandler withBatons(ReplyWriter.Kind kind, String contentType) {
        return handler(new StreamHandler.Replies(kind, contentType, true));
    }

    /** Returns a handler whose streams last for one request. */
    private HttpRequestHandler withoutBatons(ReplyWriter.Kind kind) {
        return handler(new StreamHandler.Replies(kind, "application/json", false));
    }

    private HttpRequestHandler handler(StreamHandler.Replies replies) {
        return new StreamHandler(replies, streams, forwarding, bodies, clients, heartbeats);
    }

    private static HttpRequestHandler text(String text) {
        return Parameters.NONE.checkedBefore(
                (request, response) -> response.getWriter().print(text));
    }

    /** The routes. Users who may only read get streams that only read. */
    public List<Route> routes() {
        return routes;
    }

    /**
     * Returns the routes of the console's editor.
     *
     * @param directory where a long download waits until it is complete
     */
    public List<Route> consoleRoutes(DriverSql.Factory drivers, Path directory) {
        return new ConsoleApi(this::handler, streams, forwarding, bodies, clients, drivers, directory).routes();
    }

    /** How many streams wait for their next request, or belong to a connection of the driver. */
    public int openStreams() {
        return streams.count() + frames.openSessions();
    }

    @Override
    public void close() {
        frames.heartbeats.close();
        streams.close();
    }
}
