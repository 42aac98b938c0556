package io.lightraft.server.http;

import io.lightraft.common.DurationText;
import io.lightraft.server.http.result.ReplyFormat;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The parameters in a request's URL. They are read from the raw query string, as the servlet API would also read the
 * body of a form-encoded POST, which curl sends by default. Keys are case-sensitive, and the first of several values
 * counts. A flag is set when its key is present, whatever its value. Unknown keys are ignored.
 */
final class QueryString {

    private static final List<String> DURATIONS = List.of("timeout", "freshness", "db_timeout", "linearizable_timeout");
    private static final List<String> INTEGERS = List.of("retries", "trailing_logs");
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    /** The longest timeout. It keeps deadlines in nanoseconds from overflowing a long. */
    private static final Duration MAX_TIMEOUT = Duration.ofHours(24);

    /** How much of a client's timeout the request may use. */
    private static final int USABLE_PERCENT = 90;

    private final Map<String, String> values;

    private QueryString(Map<String, String> values) {
        this.values = values;
    }

    /**
     * Parses and checks a query string.
     *
     * @param raw the query string as in the request line; null if there is none
     * @throws HttpError 400 if a value is not a valid duration, integer and so on
     */
    static QueryString parse(@Nullable String raw) {
        Map<String, String> values = new HashMap<>();
        for (String pair : (raw == null ? "" : raw).split("&")) {
            if (!pair.isEmpty()) {
                int equals = pair.indexOf('=');
                String key = equals < 0 ? pair : pair.substring(0, equals);
                values.putIfAbsent(decode(key), equals < 0 ? "" : decode(pair.substring(equals + 1)));
            }
        }
        QueryString query = new QueryString(Map.copyOf(values));
        query.check();
        return query;
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    @Nullable
    String get(String key) {
        return values.get(key);
    }

    @Nullable
    Duration duration(String key) {
        String value = values.get(key);
        return value == null ? null : DurationText.parse(value);
    }

    /**
     * How long the request may take. It is a little less than the client asked for, as clients hang up at their timeout
     * and would not read the error. Zero or less means the default; rqlite-jdbc sends that for "no limit of mine".
     */
    Duration timeout() {
        return requestedTimeout()
                .map(asked -> asked.multipliedBy(USABLE_PERCENT).dividedBy(100))
                .orElse(DEFAULT_TIMEOUT);
    }

    /** Whether the client has set a timeout of its own, at which its running statements are cancelled. */
    boolean hasTimeout() {
        return requestedTimeout().isPresent();
    }

    /** Returns the shorter of {@code timeout} and {@code db_timeout}, as both end the request. */
    private Optional<Duration> requestedTimeout() {
        if (!has("timeout") && !has("db_timeout")) {
            return Optional.empty();
        }
        return Stream.of("timeout", "db_timeout")
                .map(this::duration)
                .filter(asked -> asked != null && !asked.isZero() && !asked.isNegative())
                .min(Comparator.naturalOrder())
                .map(asked -> asked.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : asked);
    }

    ReplyFormat format() {
        return new ReplyFormat(
                has("timings"), has("associative"), has("blob_array"), has("pretty"), has("error_codes"));
    }

    private void check() {
        if (has("freshness_strict") && !has("freshness")) {
            throw HttpError.badRequest("freshness_strict requires freshness");
        }
        for (String key : DURATIONS) {
            if (has(key) && duration(key) == null) {
                throw HttpError.badRequest(key + " is not a valid duration");
            }
        }
        for (String key : INTEGERS) {
            String value = get(key);
            if (value != null && !isInteger(value)) {
                throw HttpError.badRequest(key + " is not a valid integer");
            }
        }
        String sql = get("q");
        if (sql != null && sql.isEmpty()) {
            throw HttpError.badRequest("query parameter not set");
        }
    }

    private static boolean isInteger(String value) {
        try {
            Long.parseLong(value);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** Decodes a value. The JDK's URLDecoder would accept {@code %+2}. */
    private static String decode(String raw) {
        try {
            return Utf8.decode(
                    StringUtils.uriDecode(raw.replace('+', ' '), StandardCharsets.ISO_8859_1), "the query string");
        } catch (IllegalArgumentException e) {
            throw HttpError.badRequest("invalid URL escape: write % itself as %25");
        }
    }
}
