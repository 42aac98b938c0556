package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.value.Decimals;
import java.sql.SQLException;

/**
 * SQL that gets exact decimals out of floating point. A result of up to 15 digits is far closer to its exact value than
 * to any other of that length, so rounding it to that length removes the error.
 */
public final class DecimalSql {

    /**
     * How many places behind a column's scale count when nothing is known about an expression. A difference of two
     * large amounts has their error, which may reach into its own first 15 digits.
     */
    public static final int GUARD_PLACES = 6;

    private DecimalSql() {}

    /** Rounds any expression half up. SQLite's {@code round(x, 2)} sees 2.675 as 2.67499…, but 267.5 is exact. */
    public static Fragment stored(Fragment value, int scale) throws SQLException {
        if (value.traits().isVolatile() && value.traits().isPinned()) { // a random default can't be repeated
            return value.map(number -> "round(" + number + "," + scale + ")");
        }
        return value.let(number -> stored(number, scale, number));
    }

    /** Rounds a number, and gives {@code otherwise} for what is none, or too large to have that many places. */
    public static String stored(String number, int scale, String otherwise) {
        return ifBelow(
                "1e" + (Decimals.DIGITS - scale), number, "round(" + units(number, scale) + ")/1e" + scale, otherwise);
    }

    /** Removes the error of floating point from an expression, so that it can equal a rounded amount. */
    static Fragment compared(Fragment value, int scale) throws SQLException {
        return value.let(
                number -> ifBelow("1e" + (Decimals.DIGITS - scale), number, units(number, scale) + "/1e" + scale));
    }

    private static String units(String value, int scale) {
        return significant("round((" + value + ")*1e" + scale + "," + GUARD_PLACES + ")");
    }

    /** Rounds a number that is not NULL to 15 digits. */
    public static String significant(String number) {
        return "cast(format('%." + Decimals.DIGITS + "g'," + number + ") as numeric)";
    }

    /**
     * Replaces a value that is a number below a limit. Larger numbers, NULL and other text stay. The casts make SQLite
     * convert text that is a number. The value is repeated, since a subquery can't hold an aggregate of its caller.
     */
    public static String ifBelow(String limit, String value, String replacement) {
        return ifBelow(limit, value, replacement, value);
    }

    private static String ifBelow(String limit, String value, String replacement, String otherwise) {
        return "case when (%2$s) between cast(-%1$s as real) and cast(%1$s as real) then %3$s else %4$s end"
                .formatted(limit, value, replacement, otherwise);
    }
}
