package io.lightraft.server.hrana;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.http.CsvDownload;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.InvalidParameterException;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The options in the URL of a request: {@code ?timeout=2500ms&level=none}, as with {@code /db/query}.
 *
 * @param reading how long the request may take, and how fresh reads outside of transactions are
 * @param driver whether the request comes from Lightraft's own driver, which knows more error codes than libSQL
 */
record RequestOptions(ReadOptions reading, boolean driver) {

    static final RequestOptions NONE = new RequestOptions(ReadOptions.DEFAULT, false);
    static final String CLIENT_HEADER = "Lightraft-Client";
    static final String KEY_HEADER = "Idempotency-Key";

    static final Parameter<String> BATON = Parameter.text("baton");
    private static final Parameter<Duration> TIMEOUT = Parameter.duration("timeout");
    private static final Parameter<Duration> FRESHNESS = Parameter.duration("freshness");

    /** Some of libSQL's clients pass on the options that their user has written into the URL. */
    private static final Parameters PARAMETERS = Parameters.of(TIMEOUT, Parameter.LEVEL, FRESHNESS, BATON)
            .ignoring(List.of(
                    Parameter.text("authToken"),
                    Parameter.text("auth_token"),
                    Parameter.text("jwt"),
                    Parameter.flag("tls")));

    private static final Map<String, Parameters> OF_CONSOLE = Map.of(
            ConsoleApi.SQL,
            Parameters.of(TIMEOUT, Parameter.LEVEL, ConsoleApi.DIALECT, ConsoleApi.ROWS),
            ConsoleApi.CSV,
            Parameters.of(TIMEOUT, Parameter.LEVEL, ConsoleApi.DIALECT).and(CsvDownload.PARAMETERS));

    /**
     * Reads the options of a request.
     *
     * @throws HranaException if a parameter is unknown or invalid
     */
    static RequestOptions of(HttpServletRequest request) {
        Arguments given = arguments(request);
        ReadOptions reading = new ReadOptions(
                given.getOr(Parameter.LEVEL, ReadLevel.LINEARIZABLE),
                given.get(FRESHNESS),
                given.getOr(TIMEOUT, ReadOptions.DEFAULT.timeout()),
                given.get(TIMEOUT) != null);
        return new RequestOptions(reading, "jdbc".equals(request.getHeader(CLIENT_HEADER)));
    }

    static RequestOptions ofDriver(ReadOptions reading) {
        return new RequestOptions(reading, true);
    }

    /**
     * Returns the read level with that name.
     *
     * @throws HranaException if there is none
     */
    static ReadLevel level(String name) {
        ReadLevel level = parseLevel(name);
        if (level == null) {
            throw new HranaException("level must be one of none, weak, auto, linearizable, strong.", "ARGS_INVALID");
        }
        return level;
    }

    private static @Nullable ReadLevel parseLevel(String name) {
        try {
            return ReadLevel.valueOf(name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** @throws HranaException if a parameter of the URL is unknown or invalid */
    static Arguments arguments(HttpServletRequest request) {
        try {
            return OF_CONSOLE.getOrDefault(request.getRequestURI(), PARAMETERS).read(request);
        } catch (InvalidParameterException e) {
            throw new HranaException(e.text(), "ARGS_INVALID");
        }
    }

    /** Converts a failure. If another node may run the request, the driver gets the extended code as the main one. */
    HranaError error(RuntimeException failure) {
        boolean isOfThisNode =
                failure instanceof ReplicaException.NoLeader || failure instanceof ReplicaException.Stopped;
        HranaError error = HranaError.of(failure);
        return driver && isOfThisNode
                ? new HranaError(error.message(), Objects.requireNonNull(error.extendedCode()))
                : error;
    }
}
