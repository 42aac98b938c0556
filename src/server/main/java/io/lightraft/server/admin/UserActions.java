package io.lightraft.server.admin;

import io.lightraft.server.access.UserRole;
import io.lightraft.server.access.Users.Limits;
import io.lightraft.server.access.Users.UserDescription;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The actions of {@code /admin/users}, which manage users and their tokens. */
final class UserActions {

    private static final int USUAL_DAYS = 365;
    private static final int MAX_DAYS = 36_500;

    record UserList(List<UserInfo> users) {}

    record UserInfo(
            String name, String role, boolean hasPassword, long workMs, int statements, List<TokenInfo> tokens) {}

    record TokenInfo(String id, String expires) {}

    record NewToken(String token) {}

    private UserActions() {}

    static Object remove(AdminNode node, AdminRequest request) {
        node.users().get().remove(request.path("name"), request.timeout());
        return list(node, request);
    }

    static Object removeToken(AdminNode node, AdminRequest request) {
        node.users().get().removeToken(request.path("name"), request.path("token"), request.timeout());
        return list(node, request);
    }

    static UserList list(AdminNode node, AdminRequest request) {
        return new UserList(node.users().get().describe().entrySet().stream()
                .map(user -> describe(user.getKey(), user.getValue()))
                .toList());
    }

    private static UserInfo describe(String name, UserDescription user) {
        List<TokenInfo> tokens = user.tokens().entrySet().stream()
                .map(token -> new TokenInfo(token.getKey(), token.getValue().toString()))
                .toList();
        return new UserInfo(
                name,
                user.role().toString(),
                user.hasPassword(),
                user.limits().workMs(),
                user.limits().statements(),
                tokens);
    }

    static Object save(AdminNode node, AdminRequest request) {
        JsonNode json = request.json();
        AdminRequest.refuseUnknownFields(json, List.of("name", "role", "password", "workMs", "statements"));
        String name = text(json, "name");
        String role = text(json, "role");
        if (name == null || role == null) {
            throw Problem.badRequest("the body must be {\"name\":\"ann\",\"role\":\"write\",\"password\":\"…\"}.");
        }
        Limits limits = new Limits(limit(json, "workMs"), limit(json, "statements"));
        node.users().get().save(name, role(role), text(json, "password"), limits, request.timeout());
        return list(node, request);
    }

    private static @Nullable String text(JsonNode json, String name) {
        JsonNode value = json.get(name);
        if (value != null && !value.isString()) {
            throw Problem.badRequest(name + " must be a string.");
        }
        return value == null ? null : value.asString();
    }

    private static @Nullable Integer limit(JsonNode json, String name) {
        JsonNode value = json.get(name);
        if (value != null && (!value.isInt() || value.asInt() < 0)) {
            throw Problem.badRequest(name + " must be a number, 0 for no limit.");
        }
        return value == null ? null : value.asInt();
    }

    private static UserRole role(String name) {
        for (UserRole role : List.of(UserRole.METRICS, UserRole.READ, UserRole.WRITE, UserRole.ADMIN)) {
            if (role.toString().equals(name)) {
                return role;
            }
        }
        throw Problem.badRequest("role must be metrics, read, write or admin.");
    }

    static Object newToken(AdminNode node, AdminRequest request) {
        JsonNode json = request.json();
        AdminRequest.refuseUnknownFields(json, List.of("days"));
        JsonNode days = json.path("days");
        if (!days.isMissingNode() && (!days.isInt() || days.asInt() < 1 || days.asInt() > MAX_DAYS)) {
            throw Problem.badRequest("days must be a number from 1 to " + MAX_DAYS + ".");
        }
        Duration life = Duration.ofDays(days.asInt(USUAL_DAYS));
        return new NewToken(node.users().get().newToken(request.path("name"), life, request.timeout()));
    }
}
