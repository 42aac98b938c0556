package io.lightraft.server.http;

import io.lightraft.server.access.Login;
import io.lightraft.server.access.TooManyLoginsException;
import io.lightraft.server.access.User;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.access.UsersUnknownException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the login of a request, by HTTP Basic or a Bearer token, and whether the user has the role that the path needs.
 */
record LoginGuard(Login login) {

    /** Logs a line for each admin call. */
    private static final Logger audit = LoggerFactory.getLogger("io.lightraft.audit");

    /**
     * The value of {@code X-Requested-With} that marks requests from the scripts of web pages. For these the browser
     * must not open its own password dialog.
     */
    private static final String SCRIPT = "XMLHttpRequest";

    /** Whether the request may go on. If not, it has already been answered. */
    boolean admits(HttpServletRequest request, HttpServletResponse response, UserRole needed) throws IOException {
        User user = null;
        if (needed != UserRole.ANYBODY && login.isNeeded()) {
            String shown = request.getHeader("Authorization");
            try {
                user = shown == null ? null : login.byHeader(shown, request.getRemoteAddr());
            } catch (TooManyLoginsException e) {
                response.setHeader("Retry-After", Integer.toString(e.seconds()));
                return Refusal.send(response, 429, "TOO_MANY_GUESSES", String.valueOf(e.getMessage()));
            } catch (UsersUnknownException e) {
                return Refusal.send(
                        response,
                        HttpServletResponse.SC_SERVICE_UNAVAILABLE,
                        "NO_DATA",
                        String.valueOf(e.getMessage()));
            }
            if (user == null) {
                if (!SCRIPT.equalsIgnoreCase(request.getHeader("X-Requested-With"))) {
                    response.setHeader("WWW-Authenticate", "Basic realm=\"lightraft\", charset=\"UTF-8\"");
                }
                return Refusal.send(
                        response,
                        HttpServletResponse.SC_UNAUTHORIZED,
                        "UNAUTHORIZED",
                        shown == null
                                ? "log in: send a name and a password (curl -u NAME:PASSWORD), or a token."
                                : "wrong name, password or token.");
            }
            if (!user.role().includes(needed)) {
                return Refusal.send(
                        response,
                        HttpServletResponse.SC_FORBIDDEN,
                        "FORBIDDEN",
                        user.name() + " has the role " + user.role() + ", but this request needs " + needed + ".");
            }
            user.remember(request);
        }
        if (needed == UserRole.ADMIN || request.getServletPath().equals("/admin/login")) {
            logCall(request);
        }
        return true;
    }

    /** Logs the call with its raw path: a decoded path could contain spaces, and so fake another user's name. */
    private static void logCall(HttpServletRequest request) {
        audit.info("{} {} by {}", request.getMethod(), request.getRequestURI(), User.describe(request));
    }
}
