package io.lightraft.jdbc.value;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses timeouts such as {@code 500ms}, {@code 1.5s} and {@code 1m30s}. This is the grammar of the server's {@code
 * DurationText}, which the driver's jar doesn't have.
 */
public final class TimeoutText {

    private static final Pattern BARE = Pattern.compile("[0-9]+");
    private static final Pattern PART =
            Pattern.compile("([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(ns|us|\u00b5s|\u03bcs|ms|s|m|h|d)");
    private static final Pattern WHOLE = Pattern.compile("\\+?(?:" + PART.pattern() + ")++");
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

    private TimeoutText() {}

    /**
     * Returns the milliseconds, rounded up because 0 means no limit.
     *
     * @param bareUnit the unit of a number that has none
     * @return null if the text is not a duration, or too long a one for JDBC's {@code int}
     */
    public static @Nullable Integer millis(String text, String bareUnit) {
        String withUnit = BARE.matcher(text).matches() ? text + bareUnit : text.toLowerCase(Locale.ROOT);
        if (!WHOLE.matcher(withUnit).matches()) {
            return null;
        }
        BigDecimal nanos = BigDecimal.ZERO;
        Matcher part = PART.matcher(withUnit);
        while (part.find()) {
            long unit = NANOS.getOrDefault(part.group(2), 0L);
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
        }
        BigDecimal millis = new BigDecimal(nanos.toBigInteger(), 6).setScale(0, RoundingMode.UP);
        return millis.compareTo(BigDecimal.valueOf(Integer.MAX_VALUE)) > 0 ? null : millis.intValue();
    }
}
