package io.lightraft.sql.feed.read;

import io.lightraft.common.DurationText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a read of the feed. Null means that one was not given.
 *
 * @param after a position, or {@link #NOW}, {@link #OLDEST} or {@link #SNAPSHOT}
 * @param tables empty for all watched tables
 * @param holder identifies the reader that claims the consumer's name
 * @param release whether to end that claim instead of reading
 */
public record FeedQuery(
        @Nullable String after,
        List<String> tables,
        @Nullable Integer limit,
        @Nullable Duration waitTime,
        @Nullable String consumer,
        @Nullable String holder,
        boolean release) {

    static final String NOW = "now";
    static final String OLDEST = "oldest";
    static final String SNAPSHOT = "snapshot";

    private static final Duration MAX_WAIT = Duration.ofSeconds(60);
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.:-]{1,100}");
    private static final List<String> KEYS =
            List.of("after", "tables", "limit", "wait", "consumer", "holder", "release");

    /**
     * Parses URL-encoded arguments.
     *
     * @throws FeedException if one is unknown or invalid
     */
    public static FeedQuery parse(String text) {
        Map<String, String> raw = new HashMap<>();
        for (String pair : text.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (pair.isEmpty()) {
                continue;
            }
            if (!KEYS.contains(parts[0])) {
                throw FeedException.invalid("unknown argument \"" + parts[0] + "\". Use " + String.join(", ", KEYS));
            } else if (raw.put(parts[0], parts.length > 1 ? parts[1] : "") != null) {
                throw FeedException.invalid(parts[0] + " is given twice. Give it once");
            }
        }
        FeedQuery query = new FeedQuery(
                value(raw, "after"),
                tables(raw.get("tables")),
                limit(value(raw, "limit")),
                waitTime(value(raw, "wait")),
                name(raw, "consumer"),
                name(raw, "holder"),
                release(value(raw, "release")));
        if (query.consumer == null && (query.holder != null || query.release)) {
            throw FeedException.invalid("the arguments holder and release require consumer. Add consumer=NAME");
        }
        return query;
    }

    public boolean isSnapshot() {
        return SNAPSHOT.equals(after);
    }

    public FeedQuery withAfter(String position) {
        return new FeedQuery(position, tables, limit, waitTime, consumer, holder, release);
    }

    private static @Nullable String value(Map<String, String> raw, String key) {
        String value = raw.get(key);
        return value == null ? null : decode(value);
    }

    private static String decode(String raw) {
        try {
            return URLDecoder.decode(raw, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw FeedException.invalid("invalid URL escape: write % itself as %25");
        }
    }

    private static List<String> tables(@Nullable String raw) {
        if (raw != null && raw.isEmpty()) {
            throw FeedException.invalid("tables is empty. Name a table, or leave it out to read all watched tables");
        }
        return raw == null
                ? List.of()
                : Stream.of(raw.split(",", -1)).map(FeedQuery::decode).toList();
    }

    private static @Nullable Integer limit(@Nullable String text) {
        if (text != null && (!text.matches("[0-9]{1,18}") || Long.parseLong(text) == 0)) {
            throw FeedException.invalid("limit must be a positive number");
        }
        return text == null ? null : Integer.valueOf((int) Math.min(Long.parseLong(text), Integer.MAX_VALUE));
    }

    private static @Nullable Duration waitTime(@Nullable String text) {
        if (text == null) {
            return null;
        }
        Duration wait = DurationText.parseOrSeconds(text);
        if (wait == null || wait.isNegative()) {
            throw FeedException.invalid("wait must be a duration, such as 500ms or 20s");
        }
        return wait.compareTo(MAX_WAIT) > 0 ? MAX_WAIT : wait;
    }

    private static @Nullable String name(Map<String, String> raw, String key) {
        String name = value(raw, key);
        if (name != null && !NAME.matcher(name).matches()) {
            throw FeedException.invalid(key + " must be 1 to 100 letters, digits or the characters _ . : -");
        }
        return name;
    }

    private static boolean release(@Nullable String text) {
        if (text != null && !text.matches("true|false|")) {
            throw FeedException.invalid("release must be true or false");
        }
        return text != null && !text.equals("false");
    }
}
