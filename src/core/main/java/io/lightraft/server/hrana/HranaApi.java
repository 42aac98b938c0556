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
import io.lightraft.sql.SqlEngine;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.web.HttpRequestHandler;

/** The paths of the http port for libSQL's clients, which speak Hrana. Has to be closed before the engine. */
public final class HranaApi implements AutoCloseable {

    private final ClientStreams streams;
    private final FrameEndpoint frames;
    private final List<Route> routes;

    /**
     * This node, and its view of the cluster.
     *
     * @param leadership called after every transaction, so unlike {@code status} it must be cheap
     */
    public record Node(NodeId id, Supplier<ReplicaStatus> status, Supplier<Leadership> leadership) {}

    /**
     * Creates the routes of a node.
     *
     * @param nodes forwards requests whose streams are on other nodes
     */
    public HranaApi(
            Node node, SqlEngine engine, BodyReader bodies, ClientWatch clients, NodeClient nodes, Login login) {
        Supplier<Leadership> leadership = node.leadership();
        streams = new ClientStreams(engine, node.id());
        frames = new FrameEndpoint(streams, node.status(), leadership, bodies, clients, login);
        StreamForwarding forwarding = new StreamForwarding(node.status(), nodes, clients);
        Function<StreamHandler.Replies, HttpRequestHandler> handler =
                replies -> new StreamHandler(replies, streams, forwarding, bodies, clients);
        HttpRequestHandler pipeline =
                handler.apply(new StreamHandler.Replies(PipelineReply::new, "application/json", true));
        ReplyWriter.Kind lines = (body, stream, baton, json) -> new CursorReply(body, stream, baton, json, leadership);
        HttpRequestHandler cursor = handler.apply(new StreamHandler.Replies(lines, "text/plain", true));
        Function<ReplyWriter.Kind, HttpRequestHandler> once =
                kind -> handler.apply(new StreamHandler.Replies(kind, "application/json", false));
        HttpRequestHandler simple = once.apply(SimpleReply::new);
        HttpRequestHandler execute =
                once.apply((body, stream, baton, json) -> new Version1Reply(body, stream, json, false));
        HttpRequestHandler batch =
                once.apply((body, stream, baton, json) -> new Version1Reply(body, stream, json, true));
        String version = HranaApi.class.getPackage().getImplementationVersion();
        HttpRequestHandler spoken = text("This node supports libSQL's protocol (Hrana) over HTTP, with JSON.");
        HttpRequestHandler welcome =
                text("This is a Lightraft node (replicated SQLite). GET /openapi.yaml describes its API.\n");
        routes = List.of(
                new Route("/v1", UserRole.ANYBODY, spoken),
                new Route("/v1/execute", UserRole.READ, execute),
                new Route("/v1/batch", UserRole.READ, batch),
                new Route("/v2", UserRole.ANYBODY, spoken),
                new Route("/v3", UserRole.ANYBODY, spoken),
                new Route("/v2/pipeline", UserRole.READ, pipeline),
                new Route("/v3/pipeline", UserRole.READ, pipeline),
                new Route("/v3/cursor", UserRole.READ, cursor),
                new Route(Frames.PATH, UserRole.READ, frames),
                // Any method but POST comes from a person with a browser, or from a health check.
                new Route(
                        "/",
                        UserRole.READ,
                        (request, response) -> (request.getMethod().equals("POST") ? simple : welcome)
                                .handleRequest(request, response)),
                new Route("/health", UserRole.ANYBODY, text("")),
                new Route("/version", UserRole.ANYBODY, text(version == null ? "Lightraft" : "Lightraft " + version)));
    }

    private static HttpRequestHandler text(String text) {
        return (request, response) -> response.getWriter().print(text);
    }

    /** The routes. Users who may only read get streams that only read. */
    public List<Route> routes() {
        return routes;
    }

    /** How many streams wait for their next request, or belong to a connection of the driver. */
    public int openStreams() {
        return streams.count() + frames.openSessions.get();
    }

    @Override
    public void close() {
        streams.close();
    }
}
