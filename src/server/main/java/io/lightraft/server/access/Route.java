package io.lightraft.server.access;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.springframework.web.HttpRequestHandler;

/**
 * A path of the http port, with its handler and the role that it requires.
 *
 * @param path the exact path, or a prefix followed by {@code *}
 * @param filter selects the requests to that path that this route handles; the others go on to the next route
 */
public record Route(String path, UserRole role, HttpRequestHandler handler, Predicate<HttpServletRequest> filter) {

    /** A route for all requests to the path. */
    public Route(String path, UserRole role, HttpRequestHandler handler) {
        this(path, role, handler, request -> true);
    }

    /**
     * Sorts routes so that the first match is the most specific one, in whatever order they were listed. Otherwise a new
     * path would get the handler and the role of a shorter one that ends in {@code *}.
     */
    public static List<Route> mostSpecificFirst(List<Route> routes) {
        return routes.stream()
                .sorted(Comparator.comparingInt(
                        route -> route.path.endsWith("*") ? -route.path.length() : Integer.MIN_VALUE))
                .toList();
    }

    public boolean matches(HttpServletRequest request) {
        String requested = request.getServletPath();
        int last = path.length() - 1;
        boolean leadsTo = path.charAt(last) == '*' ? requested.regionMatches(0, path, 0, last) : requested.equals(path);
        return leadsTo && filter.test(request);
    }
}
