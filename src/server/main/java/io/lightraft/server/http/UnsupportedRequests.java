package io.lightraft.server.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Explains what libSQL's servers have and this one lacks: WebSockets, and several databases. */
final class UnsupportedRequests {

    private static final String ONE_DATABASE =
            "a Lightraft cluster has only one database. Nothing was done; remove the %s, or run a cluster for each database.";

    private static final String DEFAULT = "default";
    private static final String ENCODED_DEFAULT =
            Base64.getEncoder().withoutPadding().encodeToString(DEFAULT.getBytes(StandardCharsets.UTF_8));

    /** One of libSQL's paths after a prefix, or its API for namespaces. */
    private static final Pattern NAMES_DATABASE =
            Pattern.compile("/.+/(v[123](/(execute|batch|pipeline|cursor))?|dump)|/v1/namespaces.*");

    private UnsupportedRequests() {}

    /** Whether the request may go on. If not, it has already been answered. */
    static boolean admits(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if ("websocket".equalsIgnoreCase(request.getHeader("Upgrade"))) {
            String url = request.getScheme() + "://" + request.getServerName() + ":" + request.getServerPort();
            Refusal.send(
                    response,
                    HttpServletResponse.SC_BAD_REQUEST,
                    "BLOCKED",
                    "WebSockets are not supported. Use the URL " + url + " instead.");
            return false;
        }
        for (String header : List.of("x-namespace", "x-namespace-bin")) {
            String name = request.getHeader(header);
            if (name != null && !meansDefault(name)) {
                Refusal.send(
                        response, HttpServletResponse.SC_NOT_FOUND, "BLOCKED", ONE_DATABASE.formatted("namespace"));
                return false;
            }
        }
        return true;
    }

    private static boolean meansDefault(String namespace) {
        return namespace.isEmpty()
                || namespace.equals(DEFAULT)
                || namespace.replace("=", "").equals(ENCODED_DEFAULT);
    }

    /** Answers a request that no route matches. */
    static void notFound(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        if (NAMES_DATABASE.matcher(request.getServletPath()).matches()) {
            Refusal.send(
                    response, HttpServletResponse.SC_NOT_FOUND, "BLOCKED", ONE_DATABASE.formatted("path from the URL"));
        }
    }
}
