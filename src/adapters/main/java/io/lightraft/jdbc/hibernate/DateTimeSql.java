package io.lightraft.jdbc.hibernate;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * HQL's date functions as SQLite expressions. Operands and results are texts in the driver's format, so they compare
 * with stored values. SQLite's own functions know only milliseconds, so the fraction of a second is handled apart.
 * Units are the names of Hibernate's {@code TemporalUnit}.
 */
final class DateTimeSql {

    /** Five years of daylight saving time. */
    private static final int OFFSET_CHANGES = 10;

    enum Kind {
        DATE("%Y-%m-%d", "date", 10),
        TIME("%H:%M:%f", "time", 8),
        TIMESTAMP("%Y-%m-%d %H:%M:%f", "datetime", 19);

        private final String format;
        private final String function;
        private final int lengthWithoutFraction;

        Kind(String format, String function, int lengthWithoutFraction) {
            this.format = format;
            this.function = function;
            this.lengthWithoutFraction = lengthWithoutFraction;
        }

        /** Applies a value, and any modifiers, to SQLite's function that gives this kind. */
        String of(String arguments) {
            return "strftime('" + format + "'," + arguments + ")";
        }
    }

    /** An SQL expression that gives a date, a time or both. */
    record Operand(String sql, Kind kind) {

        private String withoutFraction() {
            return "substr(" + sql + ",1," + kind.lengthWithoutFraction + ")";
        }

        private String fraction() {
            return "substr(" + sql + "," + (kind.lengthWithoutFraction + 1) + ")";
        }

        private String nanos() {
            return kind == Kind.DATE ? "0" : "cast(round(('0'||" + fraction() + ")*1e9) as integer)";
        }

        /** @param code a letter of {@code strftime} */
        private String field(String code) {
            return "cast(strftime('%" + code + "'," + withoutFraction() + ") as integer)";
        }

        private String seconds() {
            return "unixepoch(" + withoutFraction() + ")";
        }

        /** The Julian day number. Julian days begin at noon, so a midnight ends in .5. */
        private String days() {
            return "cast(julianday(date(" + withoutFraction() + "))+0.5 as integer)";
        }

        /** The number of months since the year 0. */
        private String months() {
            return "(" + field("Y") + "*12+" + field("m") + "-1)";
        }
    }

    private static final String BILLION = "1000000000";

    /** Where the time begins in {@code 2024-01-31 10:11:12}, counted from 1. */
    private static final int TIME_POSITION = 12;

    /** From this many letters, a pattern asks for a name. With more, the name is not abbreviated. */
    private static final int SHORT_NAME_LETTERS = 3;

    /** A text in apostrophes, a field made of one repeated letter, or punctuation. */
    private static final Pattern FORMAT_TOKEN =
            Pattern.compile("'(?<quoted>(?:[^']++|''(?=[^']*+'))*+)'|(?<letter>[a-zA-Z])\\k<letter>*|[^a-zA-Z']+");

    private static final String MONTHS =
            "January,February,March,April,May,June,July,August,September,October,November,December";
    private static final String DAYS = "Monday,Tuesday,Wednesday,Thursday,Friday,Saturday,Sunday";

    private DateTimeSql() {}

    static String extract(String unit, Operand from) {
        return switch (unit) {
            case "YEAR" -> from.field("Y");
            case "QUARTER" -> "((" + from.field("m") + "+2)/3)";
            case "MONTH" -> from.field("m");
            case "WEEK" -> from.field("V");
            case "DAY", "DAY_OF_MONTH" -> from.field("d");
            case "DAY_OF_WEEK" -> "(" + from.field("w") + "+1)";
            case "DAY_OF_YEAR" -> from.field("j");
            case "HOUR" -> from.field("H");
            case "MINUTE" -> from.field("M");
            case "SECOND" -> "(" + from.field("S") + "+" + from.nanos() + "/1e9)";
            case "EPOCH" -> from.seconds();
            default -> throw unsupported("extract", unit);
        };
    }

    /** @param whole whether the amount is an integer */
    static String add(String unit, String amount, boolean whole, Operand to) {
        String n = "(" + amount + ")";
        return switch (unit) {
            // 'floor' makes January 31 plus a month the end of February.
            case "YEAR" -> shift(to, n + "||' years','floor'");
            case "QUARTER" -> shift(to, "(" + n + "*3)||' months','floor'");
            case "MONTH" -> shift(to, n + "||' months','floor'");
            case "WEEK" -> shift(to, "(" + n + "*7)||' days'");
            case "DAY", "HOUR", "MINUTE" -> shift(to, n + "||' " + unit.toLowerCase(Locale.ROOT) + "s'");
            case "SECOND" -> whole ? shift(to, n + "||' seconds'") : addNanos("round(" + n + "*1e9)", to);
            case "NANOSECOND", "NATIVE" -> addNanos(n, to);
            default -> throw unsupported("timestampadd", unit);
        };
    }

    private static String shift(Operand value, String modifiers) {
        String shifted = value.kind.function + "(" + value.withoutFraction() + "," + modifiers + ")";
        return value.kind == Kind.DATE ? shifted : "(" + shifted + "||" + value.fraction() + ")";
    }

    private static String addNanos(String amount, Operand to) {
        String total = "(" + to.nanos() + "+cast(" + amount + " as bigint))";
        // The remainder of a floor division, because SQLite's % is negative for a negative total.
        String nanos = "((" + total + "%" + BILLION + "+" + BILLION + ")%" + BILLION + ")";
        String shifted = to.kind.function + "(" + to.withoutFraction() + ",((" + total + "-" + nanos + ")/" + BILLION
                + ")||' seconds')";
        // Like the driver: three digits, and more only if they are not zero.
        return to.kind == Kind.DATE
                ? shifted
                : "(" + shifted + "||printf('.%03d'," + nanos + "/1000000)||rtrim(printf('%06d'," + nanos
                        + "%1000000),'0'))";
    }

    /** Days and longer units count the boundaries between the two values; shorter ones count elapsed time. */
    static String difference(String unit, Operand from, Operand to) {
        String seconds = "(" + to.seconds() + "-" + from.seconds() + ")";
        return switch (unit) {
            case "YEAR" -> "(" + to.field("Y") + "-" + from.field("Y") + ")";
            case "QUARTER" -> "(" + to.months() + "/3-" + from.months() + "/3)";
            case "MONTH" -> "(" + to.months() + "-" + from.months() + ")";
            case "WEEK" -> "((" + to.days() + "-" + from.days() + ")/7)";
            case "DAY" -> "(" + to.days() + "-" + from.days() + ")";
            case "HOUR" -> "(" + seconds + "/3600)";
            case "MINUTE" -> "(" + seconds + "/60)";
            case "SECOND" -> seconds;
            case "NANOSECOND", "NATIVE" -> "(" + seconds + "*" + BILLION + "+" + to.nanos() + "-" + from.nanos() + ")";
            default -> throw unsupported("timestampdiff", unit);
        };
    }

    /**
     * Returns the modifier that turns the clock from UTC into a zone. Hibernate keeps a statement for as long as the
     * application runs, so it covers the zone's next changes of offset.
     */
    static String offset(ZoneId zone, Instant from) {
        ZoneRules rules = zone.getRules();
        StringBuilder cases = new StringBuilder();
        Instant since = from;
        for (int i = 0; i < OFFSET_CHANGES; i++) {
            ZoneOffsetTransition next = rules.nextTransition(since);
            if (next == null) {
                break;
            }
            cases.append(
                    " when unixepoch()<" + next.toEpochSecond() + " then '" + modifier(next.getOffsetBefore()) + "'");
            since = next.getInstant();
        }
        String last = "'" + offsetAt(zone, since) + "'";
        return cases.isEmpty() ? last : "case" + cases + " else " + last + " end";
    }

    /** Returns the modifier for one moment as a value, for a statement that takes it as a parameter each time it runs. */
    static String offsetAt(ZoneId zone, Instant moment) {
        return modifier(zone.getRules().getOffset(moment));
    }

    private static String modifier(ZoneOffset offset) {
        return offset.getTotalSeconds() + " seconds";
    }

    static String truncate(String unit, Operand value) {
        String v = value.withoutFraction();
        return value.kind.of(
                switch (unit) {
                    case "YEAR" -> v + ",'start of year'";
                    case "QUARTER" -> v + ",'start of month',(-((" + value.field("m") + "-1)%3))||' months'";
                    case "MONTH" -> v + ",'start of month'";
                    case "WEEK" -> v + ",'start of day','-6 days','weekday 1'";
                    case "DAY" -> v + ",'start of day'";
                    case "HOUR" -> "strftime('%Y-%m-%d %H:00'," + v + ")";
                    case "MINUTE" -> "strftime('%Y-%m-%d %H:%M'," + v + ")";
                    case "SECOND" -> v;
                    default -> throw unsupported("trunc", unit);
                });
    }

    static String cast(Operand value, Kind to) {
        if (value.kind == to) {
            return value.sql;
        }
        if (value.kind == Kind.TIMESTAMP && to == Kind.TIME) {
            return "substr(" + value.sql + "," + TIME_POSITION + ")"; // keeps all digits of the fraction
        }
        return to.of(value.withoutFraction());
    }

    /** @param pattern as for {@link java.time.format.DateTimeFormatter} */
    static String format(Operand value, String pattern) {
        List<String> parts = new ArrayList<>();
        parts.add("substr(" + value.sql + ",1,0)"); // an empty text, but it makes the result NULL if the value is
        for (Matcher token = FORMAT_TOKEN.matcher(pattern); token.find(); ) {
            if (token.group("letter") != null) {
                parts.add(formatField(value, token.group()));
            } else {
                String text = literalText(token);
                parts.add("'" + text.replace("?", "'||char(63)||'") + "'"); // a ? would be a placeholder
            }
        }
        return "(" + String.join("||", parts) + ")";
    }

    /** Returns the text of a token that is no field. Two apostrophes stand for one, as they do in SQL. */
    private static String literalText(Matcher token) {
        String quoted = token.group("quoted");
        return quoted == null || quoted.isEmpty() ? token.group() : quoted;
    }

    private static String formatField(Operand value, String letters) {
        int width = letters.length();
        return switch (letters.charAt(0)) {
            case 'y', 'u' -> year(value.field("Y"), width);
            case 'Y' -> year(value.field("G"), width);
            case 'M' -> month(value.field("m"), width);
            case 'w' -> padded(value.field("V"), width);
            case 'd' -> padded(value.field("d"), width);
            case 'D' -> padded(value.field("j"), width);
            case 'E' -> name(DAYS, value.field("u"), width);
            case 'e' -> padded(value.field("w") + "+1", width);
            case 'a' -> "strftime('%p'," + value.withoutFraction() + ")";
            case 'H' -> padded(value.field("H"), width);
            case 'h' -> padded(value.field("I"), width);
            case 'm' -> padded(value.field("M"), width);
            case 's' -> padded(value.field("S"), width);
            case 'S' -> "substr(printf('%09d'," + value.nanos() + "),1," + width + ")";
            default -> throw unsupported("format", letters);
        };
    }

    private static String padded(String number, int width) {
        return "printf('%0" + width + "d'," + number + ")";
    }

    /** Two letters ask for the year within its century. */
    private static String year(String number, int width) {
        return padded(width == 2 ? number + "%100" : number, width);
    }

    private static String month(String number, int width) {
        return width < SHORT_NAME_LETTERS ? padded(number, width) : name(MONTHS, number, width);
    }

    /** Picks one of several names by its number, counted from 1. */
    private static String name(String names, String number, int width) {
        StringBuilder sql = new StringBuilder("case " + number);
        String[] all = names.split(",");
        for (int i = 0; i < all.length; i++) {
            String name = width > SHORT_NAME_LETTERS ? all[i] : all[i].substring(0, SHORT_NAME_LETTERS);
            sql.append(" when " + (i + 1) + " then '" + name + "'");
        }
        return sql + " end";
    }

    private static UnsupportedOperationException unsupported(String function, String what) {
        return new UnsupportedOperationException("Lightraft does not support " + what + " in " + function + "()");
    }
}
