package io.lightraft.server.parameter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.common.StrictUtf8;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import org.springframework.web.HttpRequestHandler;

/** The parameters that a route takes. Names are case-sensitive. Immutable. */
public final class Parameters {

    public static final Parameters NONE = of();

    private final List<Parameter<?>> declared;
    private final List<Parameter<?>> ignored;
    private final Map<String, Parameter<?>> byName = new HashMap<>();

    private Parameters(List<Parameter<?>> declared, List<Parameter<?>> ignored) {
        this.declared = declared;
        this.ignored = ignored;
        ignored.forEach(parameter -> byName.put(parameter.name(), parameter));
        declared.forEach(parameter -> byName.put(parameter.name(), parameter));
    }

    public static Parameters of(Parameter<?>... declared) {
        return new Parameters(List.of(declared), List.of());
    }

    public Parameters and(List<? extends Parameter<?>> more) {
        return new Parameters(
                Stream.<Parameter<?>>concat(declared.stream(), more.stream()).toList(), ignored);
    }

    /** Also admits parameters that other projects' clients send with every statement. Their values are still checked. */
    public Parameters ignoring(List<Parameter<?>> ofOtherClients) {
        return new Parameters(declared, ofOtherClients);
    }

    /** Returns those that {@code openapi.yaml} has to list. */
    public List<Parameter<?>> declared() {
        return declared;
    }

    /**
     * Reads the parameters of a request from its raw query string. The servlet API would also read the body of a
     * form-encoded POST, which curl sends by default.
     *
     * @throws InvalidParameterException for an unknown name, a repeated one, or a wrong value
     */
    public Arguments read(HttpServletRequest request) {
        String query = request.getQueryString();
        if (query == null) {
            return new Arguments(byName, Map.of());
        }
        Map<String, Arguments.Given> given = new HashMap<>();
        for (String pair : StringUtils.tokenizeToStringArray(query, "&", false, true)) {
            int equals = pair.indexOf('=');
            Parameter<?> parameter = named(decode(equals < 0 ? pair : pair.substring(0, equals)));
            String encoded = equals < 0 ? "" : pair.substring(equals + 1);
            boolean isBareFlag = equals < 0 && parameter.type() == Parameter.Type.BOOLEAN;
            Arguments.Given value = new Arguments.Given(encoded, parameter.read(isBareFlag ? "true" : decode(encoded)));
            boolean mayRepeat = parameter.type() == Parameter.Type.ARRAY || parameter.type() == Parameter.Type.OBJECT;
            if (given.put(parameter.name(), value) != null && !mayRepeat) {
                throw new InvalidParameterException(parameter.name() + " is given twice. Give it once.");
            }
        }
        return new Arguments(byName, given);
    }

    private Parameter<?> named(String name) {
        int key = name.indexOf('[');
        Parameter<?> parameter = byName.get(key < 0 ? name : name.substring(0, key));
        if (parameter != null && (key >= 0) == (parameter.type() == Parameter.Type.OBJECT)) {
            return parameter;
        }
        List<String> valid = declared.stream().map(Parameter::name).toList();
        throw new InvalidParameterException("unknown parameter \"" + name + "\". "
                + (valid.isEmpty() ? "This path takes none." : "Valid parameters: " + String.join(", ", valid) + "."));
    }

    private static String decode(String encoded) {
        String text = decodeOrNull(encoded);
        if (text == null) {
            throw new InvalidParameterException("the query string is not UTF-8. Nothing was done.");
        }
        return text;
    }

    /** The JDK's URLDecoder would accept {@code %+2}, and replace bytes that are not UTF-8. */
    private static @Nullable String decodeOrNull(String encoded) {
        try {
            return StrictUtf8.decode(
                    StringUtils.uriDecode(encoded.replace('+', ' '), ISO_8859_1).getBytes(ISO_8859_1));
        } catch (IllegalArgumentException e) {
            throw new InvalidParameterException("invalid URL escape: write % itself as %25");
        }
    }

    /** Returns a handler that checks the parameters for one that doesn't read them here, and refuses in plain text. */
    public HttpRequestHandler checkedBefore(HttpRequestHandler handler) {
        return (request, response) -> {
            try {
                read(request);
            } catch (InvalidParameterException e) {
                response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
                response.setContentType("text/plain; charset=utf-8");
                response.setHeader("X-Content-Type-Options", "nosniff"); // the text quotes the request
                response.getOutputStream().write((e.text() + "\n").getBytes(UTF_8));
                return;
            }
            handler.handleRequest(request, response);
        };
    }
}
