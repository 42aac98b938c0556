package io.lightraft.common;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses durations as clients write them: {@code 500ms}, {@code 1.5s}, {@code 1h2m}, {@code -1s}, {@code 0}. */
public final class DurationText {

    private static final Pattern PART =
            Pattern.compile("([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(ns|us|\u00b5s|\u03bcs|ms|s|m|h|d)");
    private static final Pattern WHOLE = Pattern.compile("[-+]?(?:0|(?:" + PART.pattern() + ")+)");
    private static final Pattern SECONDS = Pattern.compile("[-+]?[0-9]+");
    private static final Map<String, Long> NANOS = Map.of(
            "ns", 1L,
            "us", 1_000L,
            "\u00b5s", 1_000L,
            "\u03bcs", 1_000L,
            "ms", 1_000_000L,
            "s", 1_000_000_000L,
            "m", 60_000_000_000L,
            "h", 3_600_000_000_000L,
            "d", 86_400_000_000_000L);
    private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(Long.MAX_VALUE);
    /** The longest text that is parsed, so that the regular expression doesn't recurse deeply. */
    private static final int MAX_LENGTH = 100;

    private DurationText() {}

    /**
     * Parses a duration in Go's format, which rqlite's clients send.
     *
     * @return null if {@code text} is not a duration, or is longer than 2^63 nanoseconds
     */
    public static @Nullable Duration parse(String text) {
        if (text.length() > MAX_LENGTH || !WHOLE.matcher(text).matches()) {
            return null;
        }
        BigDecimal nanos = BigDecimal.ZERO;
        Matcher part = PART.matcher(text);
        while (part.find()) {
            long unit = NANOS.getOrDefault(part.group(2), 0L);
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
        }
        if (nanos.compareTo(MAX_NANOS) > 0) {
            return null;
        }
        Duration duration = Duration.ofNanos(nanos.longValue());
        return text.startsWith("-") ? duration.negated() : duration;
    }

    /**
     * Like {@link #parse}, but a number without a unit means seconds, and case is ignored. Used everywhere except on
     * rqlite's paths.
     */
    public static @Nullable Duration parseOrSeconds(String text) {
        return parse(SECONDS.matcher(text).matches() ? text + "s" : text.toLowerCase(Locale.ROOT));
    }
}
