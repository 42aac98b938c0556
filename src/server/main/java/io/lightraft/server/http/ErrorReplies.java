package io.lightraft.server.http;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.apache.catalina.Valve;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.core.StandardHost;
import org.apache.catalina.valves.ErrorReportValve;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;

/**
 * Answers requests that reach no handler, such as invalid HTTP, with problem details (RFC 9457) instead of Tomcat's error
 * pages.
 */
final class ErrorReplies extends ErrorReportValve {

    private record Details(String type, String title, int status, String detail) {}

    static void install(StandardContext context) {
        StandardHost host = (StandardHost) context.getParent();
        Valve valve = new ErrorReplies();
        host.getPipeline().addValve(valve);
        // The host adds a valve of this class, unless it already has one.
        host.setErrorReportValveClass(valve.getClass().getName());
    }

    @Override
    protected void report(Request request, Response response, @Nullable Throwable failure) {
        int status = response.getStatus();
        if (status < HttpServletResponse.SC_BAD_REQUEST
                || response.getContentWritten() > 0
                || !response.setErrorReported()) {
            return;
        }
        HttpStatus known = HttpStatus.resolve(status);
        Details details = new Details(
                "about:blank", known == null ? "Error" : known.getReasonPhrase(), status, detail(status, request));
        try {
            FrontServlet.addCommonHeaders(response);
            response.setContentType("application/problem+json");
            response.getOutputStream().write(JsonMapper.shared().writeValueAsBytes(details));
            response.finishResponse();
        } catch (IOException | IllegalStateException e) {
            // The client has gone.
            container.getLogger().debug("failed to send an error response", e);
        }
    }

    private static String detail(int status, Request request) {
        return switch (status) {
            case 400 ->
                "the request is not valid HTTP: the request line, path or a header is malformed, the"
                        + " headers exceed 64 KB, or the body is incomplete. Check the escapes in the URL, and"
                        + " send long SQL in the body. If the host name contains _, use another name or an IP"
                        + " address.";
            case 404 -> "path not found. GET /admin lists the admin calls.";
            case 405 ->
                "method " + request.getMethod()
                        + " is not allowed for this path. The Allow header lists the supported methods.";
            case 406 -> "the Accept header allows no supported format. Accept application/json.";
            case 408 -> "timed out while reading the request. Send it again.";
            case 413 -> "the body is too long. Send fewer statements at once.";
            case 414, 431 -> "request headers too large. Send long SQL in the body.";
            case 415 -> "unsupported Content-Type. Send application/json.";
            case 501 -> "the request uses an unsupported HTTP feature. Send the body without a transfer encoding.";
            case 503 -> "this node is stopping, or not started yet. Use another node.";
            case 505 -> "unsupported HTTP version. Use HTTP/1.1.";
            default ->
                status < 500
                        ? "invalid request. Check its method, URL and headers."
                        : "internal error. See the node's log.";
        };
    }
}
