package io.lightraft.server.access;

import io.lightraft.sql.Session;
import io.lightraft.sql.api.UserLimits;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** What a client has shown to log in. A connection that outlasts its HTTP request checks it for each statement. */
public final class Credentials {

    /** A browser's EventSource can't set a header, so the change feed alone takes a token in its URL. */
    public static final String TOKEN_PARAMETER = "access_token";

    public static final String FEED_PATH = "/db/changes";

    private static final int TOO_MANY_REQUESTS = 429;
    private static final String RECHECK = Credentials.class.getName();

    private final @Nullable String authorization;
    private final String address;
    private final ApplicationName application;

    public Credentials(HttpServletRequest request) {
        authorization = authorization(request);
        address = request.getRemoteAddr();
        application = ApplicationName.of(request);
    }

    /** Returns a request's login in the form of an {@code Authorization} header; null if it has none. */
    public static @Nullable String authorization(HttpServletRequest request) {
        String header = request.getHeader("Authorization");
        boolean mayBeEventSource =
                request.getMethod().equals("GET") && request.getServletPath().equals(FEED_PATH);
        String token = header == null && mayBeEventSource ? request.getParameter(TOKEN_PARAMETER) : null;
        return token == null ? header : "Bearer " + token;
    }

    /** Lets a session run for this client, whose user is null if no login is required. */
    public void applyTo(Session session, @Nullable User user) {
        session.usedBy(() -> application.after(User.describe(user, address)));
        session.forbidWrites(user != null && !user.mayWrite());
        session.limitTo(user == null ? UserLimits.NONE : user.limits());
    }

    /**
     * Returns the client's user, or null if no login is required.
     *
     * @throws LoginRefusedException unless the user has that role at this moment
     */
    public @Nullable User admit(Login login, UserRole needed) {
        if (!login.isNeeded()) {
            return null;
        }
        User user = logIn(login);
        if (!user.role().includes(needed)) {
            throw new LoginRefusedException(
                    HttpServletResponse.SC_FORBIDDEN,
                    "FORBIDDEN",
                    user.name() + " has the role " + user.role() + ", but this request needs " + needed + ".");
        }
        return user;
    }

    /** Returns a check of whether {@link #admit} would still succeed. */
    public BooleanSupplier recheck(Login login, UserRole needed) {
        return () -> {
            try {
                admit(login, needed);
                return true;
            } catch (LoginRefusedException e) {
                return false;
            }
        };
    }

    /** Attaches the {@link #recheck} to the request that was admitted, for {@link #recheckOf}. */
    public void rememberRecheck(HttpServletRequest request, Login login, UserRole needed) {
        request.setAttribute(RECHECK, recheck(login, needed));
    }

    /** Returns the check of a request's login. It always passes for a path that is open to anybody. */
    public static BooleanSupplier recheckOf(HttpServletRequest request) {
        return request.getAttribute(RECHECK) instanceof BooleanSupplier check ? check : () -> true;
    }

    private User logIn(Login login) {
        if (authorization == null) {
            throw unauthorized("log in: send a name and a password (curl -u NAME:PASSWORD), or a token.");
        }
        try {
            User user = login.byHeader(authorization, address);
            if (user == null) {
                throw unauthorized("wrong name, password or token.");
            }
            return user;
        } catch (TooManyLoginsException e) {
            throw new LoginRefusedException(
                    TOO_MANY_REQUESTS, "TOO_MANY_GUESSES", String.valueOf(e.getMessage()), e.seconds());
        } catch (UsersUnknownException e) {
            throw new LoginRefusedException(
                    HttpServletResponse.SC_SERVICE_UNAVAILABLE, "NO_DATA", String.valueOf(e.getMessage()));
        }
    }

    private static LoginRefusedException unauthorized(String message) {
        return new LoginRefusedException(HttpServletResponse.SC_UNAUTHORIZED, "UNAUTHORIZED", message);
    }
}
