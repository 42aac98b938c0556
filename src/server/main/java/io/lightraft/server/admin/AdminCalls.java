package io.lightraft.server.admin;

import static io.lightraft.server.admin.ActuatorOperation.Argument.AUTO_ANALYZE;
import static io.lightraft.server.admin.ActuatorOperation.Argument.CONSUMER;
import static io.lightraft.server.admin.ActuatorOperation.Argument.ID;
import static io.lightraft.server.admin.ActuatorOperation.Argument.INDEX;
import static io.lightraft.server.admin.ActuatorOperation.Argument.MISSING;
import static io.lightraft.server.admin.ActuatorOperation.Argument.NODE_ID;
import static io.lightraft.server.admin.ActuatorOperation.Argument.READ_LEASES;
import static io.lightraft.server.admin.AdminCall.call;
import static io.lightraft.server.admin.AdminCall.changingMembers;
import static io.lightraft.server.admin.AdminCall.onLeader;
import static org.springframework.http.HttpMethod.DELETE;
import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.POST;

import io.lightraft.node.api.MemberRequest;
import java.time.Duration;
import java.util.List;

/** The table of all admin calls, for the server and the starter. A new call needs a row here, and its path in {@code openapi.yaml}. */
final class AdminCalls {

    /** Every node reads its whole database. */
    private static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(60);

    static final List<AdminCall> ALL = List.of(
            call(GET, "cluster", (node, request) -> node.view().state()).actuator("cluster"),
            call(GET, "slow", (node, request) -> node.view().slowStatements()).actuator("slow"),
            call(GET, "statements", (node, request) -> node.view().statements()).actuator("statements"),
            call(POST, "login", LoginAction::login),
            call(DELETE, "login", LoginAction::logOut),
            // Members
            call(GET, "members", (node, request) -> node.admin().members()),
            changingMembers(POST, "members", request -> MemberRequest.add(MemberBodies.node(request.json())))
                    .withBody()
                    .actuator("add", NODE_ID),
            changingMembers(POST, "members/change", request -> MemberBodies.change(request.json()))
                    .withBody(),
            changingMembers(DELETE, "members/{id}", request -> MemberRequest.remove(request.pathNodeId()))
                    .actuator("remove", NODE_ID),
            changingMembers(POST, "members/{id}/promote", request -> MemberRequest.promote(request.pathNodeId())),
            changingMembers(POST, "members/{id}/demote", request -> MemberRequest.demote(request.pathNodeId())),
            onLeader(
                            POST,
                            "leader",
                            (node, request) -> node.admin().transferLeadership(request.nodeId(), request.timeout()))
                    .withBody()
                    .actuator("leader", NODE_ID),
            // Files and repairs
            call(POST, "snapshot", (node, request) -> node.admin().takeSnapshot(request.timeout())),
            call(POST, "vacuum", (node, request) -> node.admin().vacuum(request.timeout()))
                    .actuator("vacuum"),
            call(GET, "skip", (node, request) -> node.admin().skipped()),
            call(POST, "skip", OperationActions::skip).withBody().actuator("skip", INDEX, MISSING),
            call(DELETE, "skip/{index}", OperationActions::allow)
                    .actuator("allow", OperationActions::allowIfRefused, INDEX),
            call(
                            POST,
                            "verify",
                            (node, request) ->
                                    node.admin().verify(request.missingNodes(), request.timeoutOr(VERIFY_TIMEOUT)))
                    .withBody()
                    .actuator("verify"),
            call(
                            POST,
                            "trust",
                            (node, request) -> node.admin().trust(request.nodeId(), request.timeoutOr(VERIFY_TIMEOUT)))
                    .withBody()
                    .actuator("trust", NODE_ID),
            // The change feed and transactions
            call(GET, "changes", (node, request) -> node.admin().changes(request.timeout()))
                    .actuator("changes"),
            call(DELETE, "changes/{consumer}", OperationActions::removeConsumer).actuator("forget", CONSUMER),
            onLeader(GET, "transactions", (node, request) -> node.admin().transactions())
                    .actuator("transactions"),
            onLeader(DELETE, "transactions/{id}", OperationActions::rollBack).actuator("rollback", ID),
            // Settings and users change through the log, so any node accepts them
            call(GET, "settings", SettingsActions::show).actuator("leases", SettingsActions::showLeases),
            call(POST, "settings", SettingsActions::change)
                    .withBody()
                    .actuator("leases", SettingsActions::changeLeases, READ_LEASES)
                    .actuator("statistics", SettingsActions::changeAndRepeat, AUTO_ANALYZE),
            call(GET, "users", UserActions::list),
            call(POST, "users", UserActions::save).withBody(),
            call(DELETE, "users/{name}", UserActions::remove),
            call(POST, "users/{name}/tokens", UserActions::newToken).withBody(),
            call(DELETE, "users/{name}/tokens/{token}", UserActions::removeToken),
            // The continuous backup
            call(GET, "backup", BackupActions::status).actuator("backups"),
            onLeader(POST, "backup", BackupActions::copy).actuator("backups"));

    private AdminCalls() {}
}
