package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;

/**
 * SQL that changes the spelling of a date or time. One moment may be {@code 2026-03-01}, {@code 2026-03-01 00:00:00} or
 * {@code 2026-03-01 00:00:00.000}. Each is the beginning of the next, so no other moment sorts between them. Numbers,
 * NULL and other text stay as they are. Nodes guard {@code replace} and {@code rtrim} against long texts, which makes
 * a statement slower, so these are not used.
 */
public final class TimeSql {

    private TimeSql() {}

    /** Returns the spelling that sorts first. */
    public static Fragment shortest(Fragment value, DeclaredType type) throws SQLException {
        return value.let(time -> shortest(time, type));
    }

    private static String shortest(String value, DeclaredType type) {
        if (type.isTime()) {
            return "iif(substr(%1$s,9)='.000',substr(%1$s,1,8),%1$s)".formatted(value);
        }
        return ("CASE WHEN substr(%1$s,12) IN ('00:00:00','00:00:00.000') THEN substr(%1$s,1,10)"
                        + " WHEN substr(%1$s,20)='.000' THEN substr(%1$s,1,19) ELSE %1$s END")
                .formatted(value);
    }

    /** Returns the spelling that the driver writes, which sorts last. */
    static Fragment longest(Fragment value, DeclaredType type) throws SQLException {
        return value.let(time -> longest(time, type));
    }

    private static String longest(String value, DeclaredType type) {
        return (type.isTime()
                        ? "iif(substr(%1$s,3,1)=':' AND length(%1$s) IN (5,8),(%1$s)||substr(':00.000',length(%1$s)-4),%1$s)"
                        : "iif(substr(%1$s,8,1)='-',(%1$s)||substr(' 00:00:00.000',length(%1$s)-9),%1$s)")
                .formatted(value);
    }

    /** Returns a query, in parentheses, for all spellings of the column {@code value_} of a table. */
    static String all(String table, DeclaredType type) {
        String last = longest("value_", type);
        return "(SELECT CASE column1 WHEN 1 THEN %s WHEN 2 THEN %s ELSE iif(%2$s GLOB '*.000',substr(%2$s,1,%d),value_) END"
                        .formatted(shortest("value_", type), last, type.isTime() ? 8 : 19)
                + " FROM " + table + ", (VALUES (1), (2), (3)))";
    }

    /** Like {@link #longest}, for the result of {@code datetime()} or CURRENT_TIMESTAMP. It is evaluated only once. */
    static String withMillis(String value) {
        return "substr((%s)||'.000',1,23)".formatted(value);
    }

    /** Converts any text that spells a date or a timestamp without an offset, also with a T. */
    static String timestamp(String value) {
        return ("iif(substr(%1$s,8,1)='-' AND substr(%1$s,12) NOT GLOB '*[^0-9:.]*',substr(%1$s,1,10)||' '"
                        + "||substr(%1$s,12)||substr('00:00:00.000',length(substr(%1$s,12))+1),%1$s)")
                .formatted(value);
    }

    /** Removes the time from a timestamp. */
    static String date(String value) {
        return "iif(substr(%1$s,8,1)='-',substr(%1$s,1,10),%1$s)".formatted(value);
    }

    /** Removes the date from a timestamp. */
    static String time(String value) {
        return "iif(substr(%1$s,8,1)='-',substr(%1$s,12),%1$s)".formatted(value);
    }
}
