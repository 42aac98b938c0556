package io.lightraft.jdbc.text;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import java.time.ZoneId;
import java.util.Optional;

/**
 * The CHECK by which a column refuses what the driver would have stored in another form, and so would not find.
 *
 * <p>Its name is all that SQLite's error says, so it describes the form. It ends like the name of a {@linkplain
 * Constraint#isTypeLimit limit}, so that the drivers of all releases remove it together with the column's type.
 *
 * <p>The conditions work in the {@code sqlite3} of any current system. They have no GLOB, {@code replace} or {@code trim},
 * for which a node guards each write to the table.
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
    private static final String IS_INFINITE = "$ IN ('infinity', '-infinity')";

    private static final FormCheck WHOLE_NUMBER = new FormCheck("a whole number", "typeof($) = 'integer'");

    /** Numbers sort before all texts. */
    private static final FormCheck NUMBER = new FormCheck(
            "a number", "$ < '' OR lower($) IN ('nan', 'inf', '+inf', '-inf', 'infinity', '+infinity', '-infinity')");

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

    private static final FormCheck TIME = new FormCheck(
            "a time like 10:11:12.345",
            "substr($, 1, 8) = printf('%02u:%02u:%02u', $, substr($, 4, 2) % 60, substr($, 7, 2) % 60)"
                    + " AND substr($, 1, 8) <= '24:00:00' AND (" + endsWithFraction(SECONDS_OF_TIME) + " OR "
                    + endsWithOffset(SECONDS_OF_TIME) + ")");

    /**
     * Returns the constraint for a column, unless its type has no form, or a limit that checks it.
     *
     * @param declared a type that {@code compatibility=postgresql-15} or an import gives a column
     * @param zone the one in which instants are stored
     */
    public static Optional<String> constraint(String column, String declared, ZoneId zone) {
        String value = quote(column);
        return of(DeclaredType.of(declared), zone)
                .map(form -> "CONSTRAINT " + quote(column + MUST_BE + form.description + SO_THAT + declared)
                        + " CHECK (" + value + " IS NULL OR " + form.condition.replace("$", value) + ")");
    }

    private static Optional<FormCheck> of(DeclaredType type, ZoneId zone) {
        return Optional.ofNullable(
                switch (type.name()) {
                    case "TINYINT", "SMALLINT", "INT", "INTEGER", "BIGINT" -> WHOLE_NUMBER;
                    case "NUMERIC" ->
                        type.hasScale() && type.scale() <= MAX_EXACT_SCALE ? rounded(type.scale()) : NUMBER;
                    case "FLOAT", "DOUBLE" -> NUMBER;

                    case "UUID" -> UUID;
                    case "DATE" -> DATE;
                    case "TIME" -> TIME;
                    case "TIMESTAMP" -> timestamp(zone);
                    default -> null;
                });
    }

    /** A number whose digits don't reach so many places counts as rounded, as in {@link DecimalSql#stored}. */
    private static FormCheck rounded(int scale) {
        return new FormCheck(
                "a number that is rounded to " + scale + (scale == 1 ? " place" : " places"),
                "$ = round($ * 1e%d) / 1e%<d OR $ < '' AND $ NOT BETWEEN -1e%d AND 1e%<d"
                        .formatted(scale, Decimals.DIGITS - scale));
    }

    /** The driver adds an offset only in the hour that a zone repeats. */
    private static FormCheck timestamp(ZoneId zone) {
        String offset = zone.getRules().isFixedOffset() ? "" : " OR " + endsWithOffset(SECONDS_OF_TIMESTAMP);
        return new FormCheck(
                "a timestamp like 2026-12-22 10:11:12.345",
                "substr($, 1, 19) IS datetime(substr($, 1, 19), '+0 days') AND ("
                        + endsWithFraction(SECONDS_OF_TIMESTAMP) + offset + ") OR " + IS_INFINITE);
    }

    /**
     * A fraction has three places, and more only up to its last digit that is not 0. SQLite's own functions leave it out,
     * which the driver's comparisons expect.
     */
    private static String endsWithFraction(int start) {
        return "length($) = " + start + " OR substr($, " + (start + 1) + ") = printf('.%0*u', max(3, length($) - "
                + (start + 1) + "), substr($, " + (start + 2) + ")) AND (length($) = " + (start + 4)
                + " OR substr($, -1) <> '0')";
    }

    private static String endsWithOffset(int start) {
        return "substr($, " + (start + 1) + ", 1) = '.' AND length($) > " + (start + 4)
                + " AND time($) NOT NULL AND (substr($, -1) = 'Z' OR substr($, -6, 1) IN ('+', '-'))";
    }

    public static boolean is(Constraint constraint) {
        return constraint.isTypeLimit() && constraint.name().contains(SO_THAT);
    }

    /** Returns a form check under the name that it has for another column. */
    public static Constraint renamed(Constraint check, String column) {
        return check.named(column + check.name().substring(check.name().lastIndexOf(MUST_BE)));
    }
}
