package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Fragment.Traits;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A sum of constant intervals, each multiplied by a number that SQL computes. No column or result can hold one.
 *
 * @param days how many days are among its seconds, as terms of a sum. Where the clocks change, a day isn't 24 hours
 * @param hasFineFactor whether a factor may be a fraction
 */
record Interval(List<Part> parts, List<Fragment> days, boolean hasFineFactor) {
    record Part(long months, BigDecimal seconds, Fragment factor) {}

    private static final Pattern AMOUNT = Pattern.compile("\\G\\s*([+-]?\\d{1,12}(?:\\.\\d{1,9})?)\\s*([a-z]+)\\b\\s*");
    private static final Pattern CLOCK =
            Pattern.compile("(.*?)([+-]?)(\\d{1,9}):(\\d\\d)(?::(\\d\\d(?:\\.\\d{1,9})?))?\\s*");
    private static final Pattern ISO = Pattern.compile("p([-\\d.ymwd]*)(?:t([-\\d.hms]+))?");
    private static final int PLACES_OF_MILLIS = 3;
    private static final long DAY = 86_400;
    private static final long MONTH = 30 * DAY;
    private static final Fragment ONCE = Fragment.plain("1");

    Interval(List<Part> parts) {
        this(parts, List.of());
    }

    private Interval(List<Part> parts, List<Fragment> days) {
        this(parts, days, /* hasFineFactor= */ false);
    }

    Interval withFineFactor(boolean isFine) {
        return new Interval(parts, days, isFine);
    }

    /** Whether it may be no whole number of milliseconds, which is all that SQLite adds. */
    boolean mayHaveMicros() {
        return hasFineFactor || parts.stream().anyMatch(part -> part.seconds.scale() > PLACES_OF_MILLIS);
    }

    /** Reads a text such as {@code 1 year 2 days}, {@code 01:30:00} or {@code PT5M}. */
    static Optional<Interval> parse(String written) {
        String text = inUnits(written.toLowerCase(Locale.ROOT));
        BigDecimal months = BigDecimal.ZERO;
        BigDecimal seconds = BigDecimal.ZERO;
        long days = 0;
        for (Matcher amount = AMOUNT.matcher(text); amount.find(); ) {
            Part unit = unit(amount.group(2)).orElse(null);
            if (unit == null) {
                break;
            }
            BigDecimal number = new BigDecimal(amount.group(1));
            months = months.add(number.multiply(BigDecimal.valueOf(unit.months)));
            seconds = seconds.add(number.multiply(unit.seconds));
            days += number.multiply(BigDecimal.valueOf(daysOf(unit))).longValue();
            if (amount.end() == text.length() && months.stripTrailingZeros().scale() <= 0) {
                return Optional.of(of(new Part(months.longValue(), seconds.stripTrailingZeros(), ONCE), days));
            }
        }
        return Optional.empty();
    }

    private static Interval of(Part part, long days) {
        return new Interval(List.of(part), days == 0 ? List.of() : List.of(Fragment.plain(String.valueOf(days))));
    }

    private static long daysOf(Part unit) {
        return unit.seconds.longValue() / DAY;
    }

    /** Returns a difference of timestamps, in which PostgreSQL counts each 24 hours as a day. */
    static Interval ofDifference(Fragment seconds) {
        return of(seconds, "seconds")
                .orElseThrow()
                .withDays(seconds.map(sql -> "CAST((" + sql + ") AS INTEGER) / " + DAY))
                .withFineFactor(true);
    }

    /** Says how many days are among its seconds. */
    Interval withDays(Fragment count) {
        return new Interval(parts, List.of(count), hasFineFactor);
    }

    private static String inUnits(String text) {
        Matcher clock = CLOCK.matcher(text);
        Matcher iso = ISO.matcher(text);
        if (clock.matches()) {
            return "%s %s%s h %2$s%s min %2$s%s s"
                    .formatted(
                            clock.group(1),
                            clock.group(2),
                            clock.group(3),
                            clock.group(4),
                            Objects.requireNonNullElse(clock.group(5), "0"));
        } else if (iso.matches()) {
            return (iso.group(1).replace("m", "mon") + Objects.requireNonNullElse(iso.group(2), ""))
                    .replaceAll("[a-z]+", "$0 ");
        }
        return text;
    }

    private static Optional<Part> unit(String name) {
        return switch (name.matches("m?s") ? name : name.replaceFirst("s$", "")) {
            case "year", "yr", "y" -> Optional.of(new Part(12, BigDecimal.ZERO, ONCE));
            case "month", "mon" -> Optional.of(new Part(1, BigDecimal.ZERO, ONCE));
            case "week", "w" -> ofSeconds(7 * DAY);
            case "day", "d" -> ofSeconds(DAY);
            case "hour", "hr", "h" -> ofSeconds(3600);
            case "minute", "min", "m" -> ofSeconds(60);
            case "second", "sec", "s" -> ofSeconds(1);
            case "millisecond", "ms" -> Optional.of(new Part(0, new BigDecimal("0.001"), ONCE));
            default -> Optional.empty();
        };
    }

    private static Optional<Part> ofSeconds(long seconds) {
        return Optional.of(new Part(0, BigDecimal.valueOf(seconds), ONCE));
    }

    static boolean isUnit(String name) {
        return of(ONCE, name).isPresent();
    }

    /** Returns a number of units, such as {@code days}. */
    static Optional<Interval> of(Fragment number, String unit) {
        return unit(unit.strip().toLowerCase(Locale.ROOT))
                .map(one -> of(one, daysOf(one)).times(number));
    }

    Interval times(Fragment number) {
        return new Interval(
                parts.stream()
                        .map(part -> new Part(part.months, part.seconds, product(part.factor, number)))
                        .toList(),
                days.stream().map(term -> product(term, number)).toList(),
                hasFineFactor);
    }

    private static Fragment product(Fragment factor, Fragment number) {
        return new Fragment(
                factor.sql() + " * (" + number.sql() + ")", factor.traits().and(number.traits()));
    }

    /** @param operator + or - */
    Interval signed(String operator) {
        return times(Fragment.plain(operator + "1"));
    }

    Interval plus(Interval other) {
        return new Interval(
                Stream.concat(parts.stream(), other.parts.stream()).toList(),
                Stream.concat(days.stream(), other.days.stream()).toList(),
                hasFineFactor || other.hasFineFactor);
    }

    boolean hasMonths() {
        return parts.stream().anyMatch(part -> part.months != 0);
    }

    Traits traits() {
        return parts.stream().map(part -> part.factor.traits()).reduce(Traits.PLAIN, Traits::and);
    }

    /** Returns its length in seconds. As in PostgreSQL's comparisons, a month has 30 days. */
    Fragment length() {
        return new Fragment(
                sum(
                        parts,
                        part -> part.seconds.add(BigDecimal.valueOf(part.months).multiply(BigDecimal.valueOf(MONTH)))),
                traits());
    }

    /** Like {@link #length}, but twelve months have 365.25 days. */
    String epoch() {
        return length().sql() + (hasMonths() ? " + CAST(" + months(parts) + " / 12 AS INTEGER) * " + DAY * 21 / 4 : "");
    }

    /** Returns the modifiers that make SQLite's date functions add it. {@code floor} keeps a day in its month. */
    Optional<String> modifiers() {
        List<Part> ofMonths = parts.stream()
                .filter(part -> part.factor.isRepeatable() || part.months != 0)
                .toList();
        List<Part> ofSeconds = parts.stream()
                .filter(part -> part.factor.isRepeatable() || part.months == 0)
                .toList();
        if (ofMonths.stream().anyMatch(part -> !part.factor.isRepeatable() && part.seconds.signum() != 0)) {
            return Optional.empty();
        }
        StringJoiner modifiers = new StringJoiner(", ");
        if (!ofMonths.isEmpty()) {
            modifiers.add(months(ofMonths) + " || ' months', 'floor'");
        }
        if (!ofSeconds.isEmpty()) {
            modifiers.add(sum(ofSeconds, Part::seconds) + " || ' seconds'");
        }
        return Optional.of(modifiers.toString());
    }

    String months() {
        return months(parts);
    }

    /** Returns its whole days. A fraction of one counts as hours. */
    String wholeDays() {
        return days.isEmpty()
                ? "0"
                : days.stream().map(Fragment::sql).collect(Collectors.joining(" + ", "CAST(", " AS INTEGER)"));
    }

    /** Returns the seconds besides its months. */
    String seconds() {
        return sum(parts, Part::seconds);
    }

    /** Returns the seconds besides its months and whole days. */
    String otherSeconds() {
        return "(" + seconds() + " - " + wholeDays() + " * " + DAY + ")";
    }

    private static String months(List<Part> parts) {
        return sum(parts, part -> BigDecimal.valueOf(part.months));
    }

    private static String sum(List<Part> parts, Function<Part, BigDecimal> amount) {
        return parts.stream()
                .map(part -> part.factor.sql() + " * " + amount.apply(part).toPlainString())
                .collect(Collectors.joining(" + ", "(", ")"));
    }
}
