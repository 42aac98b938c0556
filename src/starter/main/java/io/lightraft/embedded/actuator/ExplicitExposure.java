package io.lightraft.embedded.actuator;

import java.util.List;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.ExposableEndpoint;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Keeps a wildcard from exposing {@link LightraftEndpoint}, which hands out the whole database. The application has to
 * name the endpoint, or grant access as it would for {@code heapdump}.
 */
record ExplicitExposure(Environment environment) {

    private static final EndpointId ID = EndpointId.of("lightraft");

    /** If one of these is set, Spring Boot decides by it. */
    private static final List<String> ACCESS = List.of(
            "management.endpoint.lightraft.access",
            "management.endpoint.lightraft.enabled",
            "management.endpoints.access.default",
            "management.endpoints.enabled-by-default");

    /** @param technology {@code web} or {@code jmx} */
    boolean allows(ExposableEndpoint<?> endpoint, String technology) {
        return !endpoint.getEndpointId().equals(ID)
                || ACCESS.stream().anyMatch(environment::containsProperty)
                || Binder.get(environment)
                        .bind("management.endpoints." + technology + ".exposure.include", Bindable.listOf(String.class))
                        .orElse(List.of())
                        .stream()
                        .anyMatch(name -> !name.equals("*")
                                && EndpointId.fromPropertyValue(name).equals(ID));
    }
}
