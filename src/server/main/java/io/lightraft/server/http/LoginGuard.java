package io.lightraft.server.http;

import io.lightraft.server.access.Credentials;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.LoginRefusedException;
import io.lightraft.server.access.User;
import io.lightraft.server.access.UserRole;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the login of a request, by HTTP Basic or a Bearer token, and whether the user has the role that the path needs.
 */
final class LoginGuard {

    /** Logs a line for each admin call. */
    private static final Logger audit = LoggerFactory.getLogger("io.lightraft.audit");

    /**
     * The value of {@code X-Requested-With} that marks requests from the scripts of web pages. For these the browser
     * must not open its own password dialog.
     */
    private static final String SCRIPT = "XMLHttpRequest";

    private final Login login;

    LoginGuard(Login login) {
        this.login = login;
    }

    /** Whether the request may go on. If not, it has already been answered. */
    boolean admits(HttpServletRequest request, HttpServletResponse response, UserRole needed) throws IOException {
        if (needed != UserRole.ANYBODY) {
            try {
                Credentials credentials = new Credentials(request);
                User user = credentials.admit(login, needed);
                credentials.rememberRecheck(request, login, needed);
                if (user != null) {
                    user.remember(request);
                }
            } catch (LoginRefusedException e) {
                refuse(request, response, e);
                return false;
            }
        }
        if (needed == UserRole.ADMIN || request.getServletPath().equals("/admin/login")) {
            logCall(request);
        }
        return true;
    }

    private static void refuse(HttpServletRequest request, HttpServletResponse response, LoginRefusedException refusal)
            throws IOException {
        if (refusal.retryAfterSeconds() > 0) {
            response.setHeader("Retry-After", Integer.toString(refusal.retryAfterSeconds()));
        }
        boolean asksForLogin = refusal.status() == HttpServletResponse.SC_UNAUTHORIZED;
        if (asksForLogin && !isFromScript(request)) {
            response.setHeader("WWW-Authenticate", "Basic realm=\"lightraft\", charset=\"UTF-8\"");
        }
        Refusal.send(response, refusal.status(), refusal.code(), String.valueOf(refusal.getMessage()));
    }

    static boolean isFromScript(HttpServletRequest request) {
        return SCRIPT.equalsIgnoreCase(request.getHeader("X-Requested-With"));
    }

    /** Logs the call with its raw path: a decoded path could contain spaces, and so fake another user's name. */
    private static void logCall(HttpServletRequest request) {
        audit.info("{} {} by {}", request.getMethod(), request.getRequestURI(), User.describe(request));
    }

    /** @throws HttpError if the login with which a request was admitted is no longer valid */
    static void checkAgain(HttpServletRequest request) {
        if (!Credentials.recheckOf(request).getAsBoolean()) {
            throw new HttpError(HttpServletResponse.SC_UNAUTHORIZED, "the login is no longer valid. Log in again.");
        }
    }
}
