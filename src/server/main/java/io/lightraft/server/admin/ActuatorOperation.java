package io.lightraft.server.admin;

import static org.springframework.http.HttpMethod.GET;

import io.lightraft.node.api.ReplicaException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.util.UriTemplate;
import tools.jackson.databind.json.JsonMapper;

/** An admin call under its name in the starter's actuator endpoint, where arguments are flat values. */
public final class ActuatorOperation {

    /** An argument of the endpoint. */
    public enum Argument {
        NODE_ID("nodeId", "1"),
        INDEX("index", "17"),
        /** A list of node ids. It is the only argument that may be left out. */
        MISSING("missing", "\"1,2\""),
        ID("id", "\"…\""),
        CONSUMER("consumer", "\"mail\""),
        READ_LEASES("readLeases", "\"all\""),
        AUTO_ANALYZE("autoAnalyze", "false");

        private final String key;
        private final String example;

        Argument(String key, String example) {
            this.key = key;
            this.example = example;
        }

        public String key() {
            return key;
        }
    }

    private final AdminCall call;
    private final AdminCall.Alias alias;

    private ActuatorOperation(AdminCall call, AdminCall.Alias alias) {
        this.call = call;
        this.alias = alias;
    }

    /** Returns the operations for a GET, by name. */
    public static Map<String, ActuatorOperation> reports() {
        return ofCalls(call -> call.method().equals(GET));
    }

    /** Returns the operations for a POST, by name. */
    public static Map<String, ActuatorOperation> changes() {
        return ofCalls(call -> !call.method().equals(GET));
    }

    private static Map<String, ActuatorOperation> ofCalls(Predicate<AdminCall> wanted) {
        Map<String, ActuatorOperation> operations = new LinkedHashMap<>();
        for (AdminCall call : AdminCalls.ALL.stream().filter(wanted).toList()) {
            call.aliases().forEach(alias -> operations.put(alias.name(), new ActuatorOperation(call, alias)));
        }
        return operations;
    }

    public boolean takes(Argument argument) {
        return alias.arguments().contains(argument);
    }

    /**
     * Runs the call, and returns what is written as JSON.
     *
     * @throws ResponseStatusException if an argument is missing or wrong, or names something that isn't there
     * @throws ReplicaException if the cluster can't do it
     */
    public Object run(Supplier<AdminNode> node, Map<Argument, ?> arguments, Duration timeout) {
        for (Argument argument : Argument.values()) {
            if (arguments.get(argument) != null && !takes(argument)) {
                throw Problem.badRequest(alias.name() + " takes no " + argument.key + ". Nothing was done.");
            }
        }
        Iterator<String> unfilled =
                new UriTemplate(call.path()).getVariableNames().iterator();
        Map<String, String> variables = new LinkedHashMap<>();
        Map<String, Object> body = new LinkedHashMap<>();
        for (Argument argument : alias.arguments()) {
            Object value = arguments.get(argument);
            if (value == null && argument != Argument.MISSING) {
                throw Problem.badRequest(
                        argument.key + " is missing. Send {\"" + argument.key + "\": " + argument.example + "}");
            } else if (value != null && unfilled.hasNext()) {
                variables.put(unfilled.next(), value.toString());
            } else if (value != null) {
                body.put(argument.key, value);
            }
        }
        Origin origin = new Origin.Direct(JsonMapper.shared().writeValueAsString(body), timeout, 0);
        return alias.action().answer(node.get(), new AdminRequest(call.route(), variables, origin));
    }
}
