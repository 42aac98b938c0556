package io.lightraft.server.hrana;

import io.lightraft.common.DurationText;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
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

    /**
     * Reads the options of a request.
     *
     * @throws HranaException if the timeout or the level is not valid
     */
    static RequestOptions of(HttpServletRequest request) {
        String timeout = parameter(request, "timeout");
        String level = parameter(request, "level");
        Duration freshness = freshness(request);
        Duration limit = timeout == null ? ReadOptions.DEFAULT.timeout() : DurationText.parseOrSeconds(timeout);
        ReadLevel readLevel = level == null ? ReadLevel.LINEARIZABLE : parseLevel(level);
        if (limit == null || readLevel == null) {
            throw invalid(timeout, level);
        }
        boolean driver = "jdbc".equals(request.getHeader(CLIENT_HEADER));
        return new RequestOptions(new ReadOptions(readLevel, freshness, limit, timeout != null), driver);
    }

    private static HranaException invalid(@Nullable String timeout, @Nullable String level) {
        StringJoiner given = new StringJoiner("&");
        if (timeout != null) {
            given.add("timeout=" + timeout);
        }
        if (level != null) {
            given.add("level=" + level);
        }
        return new HranaException(
                "invalid ?" + given + ". timeout must be a duration such as 2500ms or 2s, and level one of none, weak,"
                        + " auto, linearizable, strong.",
                "ARGS_INVALID");
    }

    static RequestOptions ofDriver(ReadOptions reading) {
        return new RequestOptions(reading, true);
    }

    private static @Nullable Duration freshness(HttpServletRequest request) {
        String text = parameter(request, "freshness");
        if (text == null) {
            return null;
        }
        Duration freshness = DurationText.parseOrSeconds(text);
        if (freshness == null) {
            throw new HranaException("freshness must be a duration such as 2500ms or 2s.", "ARGS_INVALID");
        }
        return freshness;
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

    /**
     * Returns a parameter of the URL, or null if there is none.
     *
     * @throws HranaException if any parameter of the URL can't be decoded
     */
    static @Nullable String parameter(HttpServletRequest request, String name) {
        try {
            return request.getQueryString() == null ? null : request.getParameter(name);
        } catch (IllegalStateException e) {
            throw new HranaException("invalid URL escape: write % itself as %25. Nothing was done.", "ARGS_INVALID");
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
