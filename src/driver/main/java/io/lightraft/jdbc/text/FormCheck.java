package io.lightraft.jdbc.text;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.TimeKind;
import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The CHECK by which a column refuses what the driver would have stored in another form, and so would not find.
 *
 * <p>Its name is all that SQLite's error says, so it describes the form. It ends like the name of a {@linkplain
 * Constraint#isTypeLimit limit}, so that the drivers of all releases remove it together with the column's type.
 *
 * <p>The conditions work in the {@code sqlite3} of any current system. They have no GLOB, {@code replace} or {@code trim},
 * for which a node guards each write to the table. A {@code jsonb} has none, because sorting its keys takes a subquery:
 * queries compare it by its value.
 *
 * @param condition has {@code $} for the column, and need not hold for NULL
 */
public record FormCheck(String description, String condition) {

    private static final String MUST_BE = " must be ";
    private static final String SO_THAT = ", so that it fits ";

    /** The largest power of ten that is exact as a double. */
    private static final int MAX_EXACT_SCALE = 22;

    private static final int SECONDS_OF_TIME = "10:11:12".length();
    private static final int SECONDS_OF_TIMESTAMP = "2026-12-22 10:11:12".length();
    private static final int LEAST_PLACES = 3;
    private static final String IS_NOT_FINITE =
            "lower($) IN ('nan', 'inf', '+inf', '-inf', 'infinity', '+infinity', '-infinity')";
    private static final String IS_INFINITE = "$ IN ('infinity', '-infinity')";

    private static final FormCheck WHOLE_NUMBER = new FormCheck("a whole number", "typeof($) = 'integer'");

    /** Numbers sort before all texts. */
    private static final FormCheck NUMBER = new FormCheck("a number", "$ < '' OR " + IS_NOT_FINITE);

    /** Without the modifier, older releases of SQLite would keep 30 February. */
    private static final FormCheck DATE =
            new FormCheck("a date like 2026-12-22", "$ IS date($, '+0 days') OR " + IS_INFINITE);

    /** JSON takes only hexadecimal digits behind the u of an escape. */
    private static final FormCheck UUID = new FormCheck(
            "in lower case with dashes, like 123e4567-e89b-42d3-a456-426614174000",
            "length($) = 36 AND $ = lower($)"
                    + " AND substr($, 9, 1) || substr($, 14, 1) || substr($, 19, 1) || substr($, 24, 1) = '----'"
                    + " AND json_valid(printf('\"" + "\\u%.4s".repeat(8) + "\"', $, substr($, 5), substr($, 10),"
                    + " substr($, 15), substr($, 20), substr($, 25), substr($, 29), substr($, 33)))");

    /** Veltkamp's splitting drops the last 29 bits of a double. For an infinity it gives NULL, which a CHECK accepts. */
    private static final FormCheck SINGLE = new FormCheck(
            "a number of single precision, like 0.10000000149011612 for 0.1",
            "$ = $ * 536870913.0 - ($ * 536870913.0 - $) OR " + IS_NOT_FINITE);

    private static final FormCheck UNPADDED =
            new FormCheck("without trailing spaces", "substr($, -1) <> ' ' COLLATE BINARY");

    /**
     * Returns the constraint for a column, unless its type has no form, or a limit that checks it.
     *
     * @param declared a type that {@code compatibility=postgresql-15} or an import gives a column
     * @param limit the name of its {@linkplain Declaration#limit limit}, which may narrow the form, or ""
     * @param zone the one in which instants are stored
     */
    public static Optional<String> constraint(String column, String declared, String limit, ZoneId zone) {
        String value = quote(column);
        return of(DeclaredType.of(declared), limit, zone)
                .map(form -> "CONSTRAINT " + quote(column + MUST_BE + form.description + SO_THAT + declared)
                        + " CHECK (" + value + " IS NULL OR " + form.condition.replace("$", value) + ")");
    }

    private static Optional<FormCheck> of(DeclaredType type, String limit, ZoneId zone) {
        OptionalInt places = TimeKind.ofLimit(limit).precision();
        return Optional.ofNullable(
                switch (type.name()) {
                    case "TINYINT", "SMALLINT", "INT", "INTEGER", "BIGINT" -> WHOLE_NUMBER;
                    case "NUMERIC" ->
                        type.hasScale() && type.scale() <= MAX_EXACT_SCALE ? rounded(type.scale()) : NUMBER;
                    case "FLOAT", "DOUBLE" -> limit.equals("REAL") ? SINGLE : NUMBER;
                    case "CHAR" -> limit.isEmpty() ? null : UNPADDED;
                    case "UUID" -> UUID;
                    case "DATE" -> DATE;
                    case "TIME" -> time(places);
                    case "TIMESTAMP" -> timestamp(places, zone);
                    default -> null;
                });
    }

    /** A number whose digits don't reach so many places counts as rounded, as in {@link DecimalSql#stored}. */
    private static FormCheck rounded(int scale) {
        return new FormCheck(
                "a number that is rounded to " + places(scale),
                "$ = round($ * 1e%d) / 1e%<d OR $ < '' AND $ NOT BETWEEN -1e%d AND 1e%<d"
                        .formatted(scale, Decimals.DIGITS - scale));
    }

    /** The driver stores the end of the day with nine places, whatever the column's precision. */
    private static FormCheck time(OptionalInt places) {
        return new FormCheck(
                "a time like 10:11:12.345" + roundedTo(places),
                "substr($, 1, 8) = printf('%02u:%02u:%02u', $, substr($, 4, 2) % 60, substr($, 7, 2) % 60)"
                        + " AND substr($, 1, 8) <= '24:00:00' AND (" + endsWithFraction(SECONDS_OF_TIME, places)
                        + " OR "
                        + endsWithOffset(SECONDS_OF_TIME, places) + ")"
                        + (places.isPresent() ? " OR substr($, 1, 18) = '23:59:59.999999999'" : ""));
    }

    /** The driver adds an offset only in the hour that a zone repeats. */
    private static FormCheck timestamp(OptionalInt places, ZoneId zone) {
        String offset = zone.getRules().isFixedOffset() ? "" : " OR " + endsWithOffset(SECONDS_OF_TIMESTAMP, places);
        return new FormCheck(
                "a timestamp like 2026-12-22 10:11:12.345" + roundedTo(places),
                "substr($, 1, 19) IS datetime(substr($, 1, 19), '+0 days') AND ("
                        + endsWithFraction(SECONDS_OF_TIMESTAMP, places) + offset + ") OR " + IS_INFINITE);
    }

    private static String roundedTo(OptionalInt places) {
        return places.isPresent() ? ", rounded to " + places(places.getAsInt()) : "";
    }

    private static String places(int count) {
        return count + (count == 1 ? " place" : " places");
    }

    /**
     * A fraction has three places, and more only up to its last digit that is not 0. SQLite's own functions leave it out,
     * which the driver's comparisons expect.
     */
    private static String endsWithFraction(int start, OptionalInt places) {
        return "length($) = " + start + " OR substr($, " + (start + 1) + ") = printf('.%0*u', max(3, length($) - "
                + (start + 1) + "), substr($, " + (start + 2) + ")) AND (length($) = " + (start + 4)
                + " OR substr($, -1) <> '0')" + isRounded(start, places, "length($)");
    }

    private static String endsWithOffset(int start, OptionalInt places) {
        return "substr($, " + (start + 1) + ", 1) = '.' AND length($) > " + (start + 4)
                + " AND time($) NOT NULL AND (substr($, -1) = 'Z' OR substr($, -6, 1) IN ('+', '-'))"
                + isRounded(start, places, "length($) - 1 - 5 * (substr($, -1) <> 'Z')");
    }

    /** @param end the SQL for the position of the fraction's last digit */
    private static String isRounded(int start, OptionalInt places, String end) {
        if (places.isEmpty()) {
            return "";
        }
        int kept = places.getAsInt();
        int zeros = Math.max(0, LEAST_PLACES - kept);
        String isShort = " AND " + end + " <= " + (start + 1 + kept + zeros);
        return zeros == 0
                ? isShort
                : isShort + " AND substr($, " + (start + 2 + kept) + ", " + zeros + ") = '" + "0".repeat(zeros) + "'";
    }

    public static boolean is(Constraint constraint) {
        return constraint.isTypeLimit() && constraint.name().contains(SO_THAT);
    }

    /** Returns a form check under the name that it has for another column. */
    public static Constraint renamed(Constraint check, String column) {
        return check.named(column + check.name().substring(check.name().lastIndexOf(MUST_BE)));
    }
}
