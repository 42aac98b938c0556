package io.lightraft.server.http;

import io.lightraft.common.NodeId;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.UserRole;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Receives all requests to the http port, and hands each to the handler of its path. */
final class FrontServlet extends HttpServlet {

    private static final Logger log = LoggerFactory.getLogger(FrontServlet.class);

    /** The rqlite version whose API this port implements. Clients compare it with the versions they know. */
    static final String API_VERSION = "v10.3.0";

    private final String node;
    private final transient BrowserGuard guard;
    private final transient LoginGuard logins;
    private final transient List<Route> routes;
    private final transient LongAdder requests = new LongAdder();

    FrontServlet(NodeId nodeId, BrowserGuard guard, LoginGuard logins, List<Route> routes) {
        node = nodeId.toString();
        this.guard = guard;
        this.logins = logins;
        this.routes = Route.mostSpecificFirst(routes);
    }

    /** How many requests have come in so far. */
    long requests() {
        return requests.sum();
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        requests.increment();
        // For the log. It is never removed, as the threads of this port serve no other node.
        MDC.put("node", node);
        addCommonHeaders(response);
        if (!guard.admits(request, response)
                || request.getMethod().equals("OPTIONS")
                || !UnsupportedRequests.admits(request, response)) {
            return;
        }
        for (Route route : routes) {
            if (route.matches(request)) {
                boolean hasData = route.role().includes(UserRole.READ);
                if ((!hasData || guard.admitsToData(request, response))
                        && logins.admits(request, response, route.role())) {
                    answer(route, request, response);
                }
                return;
            }
        }
        UnsupportedRequests.notFound(request, response);
    }

    /** Answers a request, and logs unexpected failures, such as an exhausted heap. */
    private static void answer(Route route, HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        try {
            route.handler().handleRequest(request, response);
        } catch (RuntimeException | Error e) {
            log.error("{} {} failed unexpectedly", request.getMethod(), request.getRequestURI(), e);
            throw e;
        }
    }

    /** Adds the headers that every reply has. */
    static void addCommonHeaders(HttpServletResponse response) {
        response.setHeader("X-RQLITE-VERSION", API_VERSION);
    }
}
