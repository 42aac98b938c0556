package io.lightraft.server.parameter;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The checked values that a request has given to its route's {@link Parameters}. */
public final class Arguments {

    /** @param encoded the value as it is written in the URL */
    record Given(String encoded, Object value) {}

    private final Map<String, Parameter<?>> parameters;
    private final Map<String, Given> given;

    Arguments(Map<String, Parameter<?>> parameters, Map<String, Given> given) {
        this.parameters = parameters;
        this.given = given;
    }

    /** Returns a parameter's value, or null if the request has none. */
    @SuppressWarnings("unchecked") // this very parameter has read the value
    public <T> @Nullable T get(Parameter<T> parameter) {
        Given found = given.get(parameter.name());
        return found != null && parameter.equals(parameters.get(parameter.name())) ? (T) found.value() : null;
    }

    public <T> T getOr(Parameter<T> parameter, T otherwise) {
        return Objects.requireNonNullElse(get(parameter), otherwise);
    }

    public boolean isOn(Parameter<Boolean> flag) {
        return getOr(flag, false);
    }

    /** Returns a value as text, for code below the server that asks by name; null if the request has none. */
    public @Nullable String text(String name) {
        if (!parameters.containsKey(name)) {
            throw new IllegalArgumentException("the route doesn't declare the parameter " + name);
        }
        Given found = given.get(name);
        return found == null ? null : found.value().toString();
    }

    /** Returns the other arguments as a query string. */
    public String encodedWithout(Parameter<?> parameter) {
        return given.entrySet().stream()
                .filter(each -> !each.getKey().equals(parameter.name()))
                .map(each -> each.getKey() + "=" + each.getValue().encoded())
                .collect(Collectors.joining("&"));
    }
}
