package io.lightraft.embedded.actuator;

import java.util.List;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameter;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;

/** Refuses a call of {@link LightraftEndpoint} with an unknown parameter or field, which Spring would ignore. */
final class KnownArguments implements OperationInvokerAdvisor {

    private static final EndpointId ENDPOINT = EndpointId.of("lightraft");

    /** These are meant for Spring Security's filters. */
    private static final List<String> OF_SECURITY = List.of("_csrf", "access_token");

    @Override
    public OperationInvoker apply(
            EndpointId endpoint, OperationType type, OperationParameters parameters, OperationInvoker invoker) {
        if (!endpoint.equals(ENDPOINT)) {
            return invoker;
        }
        List<String> known =
                parameters.stream().map(OperationParameter::getName).toList();
        return context -> {
            for (String name : context.getArguments().keySet()) {
                if (!known.contains(name) && !OF_SECURITY.contains(name)) {
                    String message = "unknown argument \"" + name + "\". Nothing was done.";
                    throw new InvalidEndpointRequestException(message, message);
                }
            }
            return invoker.invoke(context);
        };
    }
}
