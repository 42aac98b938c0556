package io.lightraft.server.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.server.access.SessionTokens;
import io.lightraft.server.access.User;
import io.lightraft.server.access.UserRole;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** The actions of {@code /admin/login}, which gives the console a token for eight hours. Other programs may use it, too. */
final class LoginAction {

    private static final String BEARER = "Bearer ";

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record LoginResult(
            String role,
            @Nullable String name,
            @Nullable String token,
            @Nullable String expires) {}

    private LoginAction() {}

    /** Issues a token for the user of the request. If the cluster has no users, the answer has no token. */
    static Object login(AdminNode node, AdminRequest request) {
        refuseToken(request.http().getHeader(HttpHeaders.AUTHORIZATION));
        User user = User.of(request.http());
        if (user == null) {
            return new LoginResult(UserRole.ADMIN.toString(), null, null, null);
        }
        SessionTokens.LoginSession session = node.users().get().sessionTokens().begin(user.name());
        return new LoginResult(
                user.role().toString(),
                user.name(),
                session.token(),
                session.expires().toString());
    }

    /** Revokes the token that the request has logged in with. If the cluster has no users, there is none. */
    static Object logOut(AdminNode node, AdminRequest request) {
        if (User.of(request.http()) != null) {
            String authorization = String.valueOf(request.http().getHeader(HttpHeaders.AUTHORIZATION));
            if (!authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
                throw Problem.badRequest("send the token to revoke, as Authorization: Bearer TOKEN.");
            }
            node.users()
                    .get()
                    .sessionTokens()
                    .revoke(authorization.substring(BEARER.length()).strip(), request.timeout());
        }
        return Map.of();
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
