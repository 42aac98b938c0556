package io.lightraft.server.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.server.access.SessionTokens;
import io.lightraft.server.access.User;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.console.ClusterView;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * The calls below {@code /admin} that the console needs: the state of all nodes, their statements, and a token for eight
 * hours. Other programs may use them, too.
 */
record ClusterRoutes(ClusterView view, SessionTokens sessions) {

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record LoginResult(
            String role,
            @Nullable String name,
            @Nullable String token,
            @Nullable String expires) {}

    List<AdminRoute> all() {
        return List.of(
                new AdminRoute(HttpMethod.GET, "cluster", false, request -> view.state()),
                new AdminRoute(HttpMethod.GET, "slow", false, request -> view.slowStatements()),
                new AdminRoute(HttpMethod.GET, "statements", false, request -> view.statements()),
                new AdminRoute(HttpMethod.POST, "login", false, this::login));
    }

    /** Issues a token for the user of the request. If the cluster has no users, the answer has no token. */
    private Object login(AdminRequest request) {
        refuseToken(request.request().getHeader(HttpHeaders.AUTHORIZATION));
        User user = User.of(request.request());
        if (user == null) {
            return new LoginResult(UserRole.ADMIN.toString(), null, null, null);
        }
        SessionTokens.LoginSession session = sessions.begin(user.name());
        return new LoginResult(
                user.role().toString(),
                user.name(),
                session.token(),
                session.expires().toString());
    }

    /** Refuses a login by token. Otherwise a leaked token would outlive its removal, in the tokens created with it. */
    static void refuseToken(@Nullable String authorization) {
        if (authorization != null && !authorization.regionMatches(true, 0, "Basic ", 0, "Basic ".length())) {
            throw new ResponseStatusException(
                    HttpStatus.FORBIDDEN,
                    "A token can't be used to get another token. Log in with a name and a password.");
        }
    }
}
