package io.lightraft.server.access;

import io.lightraft.sql.Session;
import io.lightraft.sql.api.UserLimits;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/** A user who has logged in. */
public record User(String name, UserRole role, UserLimits limits) {

    private static final String ATTRIBUTE = User.class.getName();

    User(String name, UserRole role) {
        this(name, role, UserLimits.NONE);
    }

    /** Returns the user who sent a request, or null if no login was required. */
    public static @Nullable User of(HttpServletRequest request) {
        return (User) request.getAttribute(ATTRIBUTE);
    }

    /** Lets a session run for the user who sent a request, within that user's limits. */
    public static void applyTo(Session session, HttpServletRequest request) {
        new Credentials(request).applyTo(session, of(request));
        session.checkLoginWith(Credentials.recheckOf(request));
    }

    /** Describes who sent a request, and from where, for the log. */
    public static String describe(HttpServletRequest request) {
        return describe(of(request), request.getRemoteAddr());
    }

    /** Describes a user and an address for the log. The user is null if no login was required. */
    public static String describe(@Nullable User user, String address) {
        return (user == null ? "anybody" : user.name()) + " from " + address;
    }

    /** Attaches the user to a request, for {@link #of}. */
    public void remember(HttpServletRequest request) {
        request.setAttribute(ATTRIBUTE, this);
    }

    public boolean mayWrite() {
        return role.includes(UserRole.WRITE);
    }
}
