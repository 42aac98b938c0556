package io.lightraft.server.console;

import io.lightraft.server.access.Route;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.parameter.Parameters;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.web.HttpRequestHandler;

/**
 * Serves the console's files below {@code /console/}, and redirects browsers there from {@code /}. Anyone may read the
 * files, as they hold no data. They are loaded on first use, so they don't delay a node's start.
 */
public final class ConsolePages {

    private static final String PATH = "/console/";

    /**
     * The Content-Security-Policy of the pages: they may connect only to this node, and no text can become HTML or
     * script.
     */
    static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
            + " img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'";

    private static final List<String> OWN = List.of(
            "index.html",
            "icon.svg",
            "console.css",
            "console.js",
            "changes.js",
            "cluster.js",
            "sql.js",
            "tables.js",
            "statements.js",
            "slow.js",
            "transactions.js",
            "error.js",
            "grid.js",
            "import.js",
            "download.js",
            "plan.js",
            "plot.js",
            "result.js",
            "editor.js",
            "parameters.js",
            "script.js",
            "session.js",
            "text.js");

    /** The files of third-party libraries, by the names that the pages use for them. */
    private static final Map<String, WebJar> LIBRARIES = Map.of(
            "lib/codemirror.js", new WebJar("codemirror", "lib/codemirror.js"),
            "lib/codemirror.css", new WebJar("codemirror", "lib/codemirror.css"),
            "lib/sql.js", new WebJar("codemirror", "mode/sql/sql.js"),
            "lib/show-hint.js", new WebJar("codemirror", "addon/hint/show-hint.js"),
            "lib/show-hint.css", new WebJar("codemirror", "addon/hint/show-hint.css"),
            "lib/sql-hint.js", new WebJar("codemirror", "addon/hint/sql-hint.js"),
            "lib/uplot.js", new WebJar("uplot", "dist/uPlot.iife.min.js"),
            "lib/uplot.css", new WebJar("uplot", "dist/uPlot.min.css"));

    private final Map<String, StaticFile> files = new ConcurrentHashMap<>();

    /** The names of all files. */
    public static Set<String> all() {
        Set<String> all = new TreeSet<>(OWN);
        all.addAll(LIBRARIES.keySet());
        return all;
    }

    public List<Route> routes() {
        HttpRequestHandler redirect = Parameters.NONE.checkedBefore(ConsolePages::redirect);
        return List.of(
                new Route("/", UserRole.ANYBODY, redirect, ConsolePages::wantsHtml),
                new Route("/console", UserRole.ANYBODY, redirect),
                new Route(PATH + "*", UserRole.ANYBODY, this::serve));
    }

    /** Whether the request comes from a browser. Browsers ask for HTML, programs don't. */
    private static boolean wantsHtml(HttpServletRequest request) {
        String accept = request.getHeader("Accept");
        return isRead(request) && accept != null && accept.contains("text/html");
    }

    private static boolean isRead(HttpServletRequest request) {
        return Set.of("GET", "HEAD").contains(request.getMethod());
    }

    /** Redirects to the console. The location is relative, as there may be a proxy in front of this port. */
    private static void redirect(HttpServletRequest request, HttpServletResponse response) {
        response.setStatus(HttpServletResponse.SC_FOUND);
        response.setHeader("Location", "console/");
        // Programs get a different answer at the same URL.
        response.setHeader("Vary", "Accept");
        response.setHeader("Cache-Control", "no-store");
    }

    private void serve(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
        if (!isRead(request)) {
            response.setHeader("Allow", "GET, HEAD");
            response.setStatus(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
            return;
        }
        response.setHeader("Content-Security-Policy", POLICY);
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Referrer-Policy", "no-referrer");
        StaticFile file = file(request.getServletPath().substring(PATH.length()));
        if (file == null) {
            response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        } else {
            Parameters.NONE.checkedBefore(file::send).handleRequest(request, response);
        }
    }

    private @Nullable StaticFile file(String asked) throws IOException {
        String name = asked.isEmpty() ? "index.html" : asked;
        StaticFile known = files.get(name);
        if (known != null) {
            return known;
        }
        WebJar library = LIBRARIES.get(name);
        if (library == null && !OWN.contains(name)) {
            return null;
        }
        StaticFile read = StaticFile.read(name, library == null ? "lightraft/console/" + name : library.resource());
        files.put(name, read);
        return read;
    }
}
