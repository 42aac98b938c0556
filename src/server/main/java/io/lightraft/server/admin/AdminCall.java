package io.lightraft.server.admin;

import io.lightraft.node.api.MemberRequest;
import io.lightraft.server.admin.ActuatorOperation.Argument;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.http.HttpMethod;

/**
 * A row of {@link AdminCalls}. Over HTTP it is for admins only, except the few that {@code server.http.HttpApi} names.
 *
 * @param path the path below {@code /admin/}; a part in braces is a variable
 * @param needsLeader whether the action forwards the request to the leader
 * @param takesBody whether its action reads a JSON body, and refuses the fields that it doesn't know
 * @param aliases what the starter's actuator endpoint offers of it
 */
record AdminCall(
        HttpMethod method, String path, boolean needsLeader, Action action, boolean takesBody, List<Alias> aliases) {

    /** Runs a call, and returns what is written as JSON. It blocks, and throws what {@link Problem} reports. */
    interface Action {
        Object answer(AdminNode node, AdminRequest request);
    }

    /** A name in the actuator endpoint. The first arguments fill the variables of the path, and the others are the body. */
    record Alias(String name, List<Argument> arguments, Action action) {}

    /** Returns a call that runs on the node that has received it. */
    static AdminCall call(HttpMethod method, String path, Action action) {
        return new AdminCall(method, path, false, action, false, List.of());
    }

    /** Returns a call that other nodes forward to the leader. */
    static AdminCall onLeader(HttpMethod method, String path, Action action) {
        Action forwarding = (node, request) -> node.forwarding().answer(node, request, action);
        return new AdminCall(method, path, true, forwarding, false, List.of());
    }

    /** Returns a call that changes the members on the leader, under the {@link MemberPolicy}. */
    static AdminCall changingMembers(HttpMethod method, String path, Function<AdminRequest, MemberRequest> change) {
        Action onLeader = (node, request) ->
                node.admin().changeMembers(node.members().withAddresses(change.apply(request)), request.timeout());
        Action guarded = (node, request) -> {
            Supplier<Object> run = () -> node.forwarding().answer(node, request, onLeader);
            return request.isFromPeer()
                    ? run.get()
                    : node.members().guard(() -> change.apply(request), request.timeout(), run);
        };
        return new AdminCall(method, path, true, guarded, false, List.of());
    }

    /** Lets the call take a JSON body. Any other call refuses one. */
    AdminCall withBody() {
        return new AdminCall(method, path, needsLeader, action, true, aliases);
    }

    /** Offers the call at {@code /actuator/lightraft/NAME} too: as a GET if it is one, and otherwise as a POST. */
    AdminCall actuator(String name, Argument... arguments) {
        return actuator(name, action, arguments);
    }

    /** Offers a variant of the call there, which has another answer. */
    AdminCall actuator(String name, Action variant, Argument... arguments) {
        Alias alias = new Alias(name, List.of(arguments), variant);
        return new AdminCall(
                method,
                path,
                needsLeader,
                action,
                takesBody,
                Stream.concat(aliases.stream(), Stream.of(alias)).toList());
    }

    /** Returns the call's name, such as {@code DELETE /admin/members/{id}}. */
    String route() {
        return method + " /admin/" + path;
    }
}
