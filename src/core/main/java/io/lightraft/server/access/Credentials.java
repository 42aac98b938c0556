package io.lightraft.server.access;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

/** What a client has shown to log in. A connection that outlasts its HTTP request checks it for each statement. */
public final class Credentials {

    private static final int TOO_MANY_REQUESTS = 429;

    private final @Nullable String authorization;
    private final String address;

    public Credentials(HttpServletRequest request) {
        authorization = request.getHeader("Authorization");
        address = request.getRemoteAddr();
    }

    public String address() {
        return address;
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
