package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.text.DecimalSql;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates {@code to_char} with the patterns that give digits. The others depend on a locale. */
final class ToChar {
    private static final Pattern OF_TIME = Pattern.compile(
            "(?is)\\G(?:(YYYY|IYYY|HH24|HH12|DDD|YY|MM|DD|HH|MI|SS(?!SS)|MS|US|IW|ID|Q|D(?![AY]))|\"([^\"]*)\"|([^\\p{L}\"]))");

    /** The groups are FM, the digits that may be blank, those that are always shown, and the places. */
    private static final Pattern OF_NUMBER = Pattern.compile("(?i)(FM)?([9,G]*)(0[09,G]*)?(?:[.D]([09]+))?");

    private static final Pattern HOUR_OR_MINUTE = Pattern.compile("(?i)HH|MI");
    private static final Pattern IN_THOUSANDS = Pattern.compile("\\d{1,3}(,\\d{3})+");
    private static final Map<String, String> FORMATS = Map.ofEntries(
            Map.entry("YYYY", "%Y"),
            Map.entry("IYYY", "%G"),
            Map.entry("HH24", "%H"),
            Map.entry("HH12", "%I"),
            Map.entry("HH", "%I"),
            Map.entry("DDD", "%j"),
            Map.entry("MM", "%m"),
            Map.entry("DD", "%d"),
            Map.entry("MI", "%M"),
            Map.entry("SS", "%S"),
            Map.entry("IW", "%V"),
            Map.entry("ID", "%u"));
    private static final Map<String, String> COMPUTED = Map.of(
            "YY",
            "substr($1, 3, 2)",
            "MS",
            "substr(substr($1, 21) || '000', 1, 3)",
            "US",
            "substr(substr($1, 21) || '000000', 1, 6)",
            "Q",
            TimeFunctions.QUARTER,
            "D",
            "(strftime('%w', substr($1, 1, 10)) + 1)");

    private ToChar() {}

    static void translate(Invocation call) throws SQLException {
        Value value = call.value(0);
        call.expressions().context.dependsOnType(call.argument(0));
        String pattern = call.value(1)
                .text()
                .filter(text -> call.count() == 2)
                .orElseThrow(() -> call.refusal("Write its pattern into the statement."));
        Matcher digits = OF_NUMBER.matcher(pattern);
        boolean isNumber = value.type().isNumber() || (value.type().is(Kind.UNKNOWN) && digits.matches());
        Optional<Fragment> text;
        if (isNumber) {
            text = digits.matches() ? ofNumber(value, digits) : Optional.empty();
        } else if (value.type().is(Kind.TIME)) {
            text = ofTime(value, pattern, call.casts().times);
        } else if (value.type().is(Kind.DATE)) {
            text = ofDate(value, pattern, call.casts().times);
        } else {
            text = value.isMoment() ? ofMoment(call.casts().times.local(value), pattern, COMPUTED) : Optional.empty();
        }
        call.replace(text.orElseThrow(
                        () -> call.refusal(
                                isNumber
                                        ? "Use a pattern such as FM9,990.00, or format the number in the application."
                                        : "Give it a date or timestamp, and patterns for digits, such as YYYY-MM-DD HH24:MI:SS."))
                .sql());
    }

    /** PostgreSQL casts a date to an instant first, which matters only for the time of day. */
    private static Optional<Fragment> ofDate(Value day, String pattern, TimeCasts casts) throws SQLException {
        Optional<Fragment> plain = ofMoment(casts.local(day), pattern, COMPUTED);
        if (plain.isEmpty()
                || !HOUR_OR_MINUTE.matcher(pattern).find()
                || casts.staysPlain(plain.get().sql())) {
            return plain;
        }
        return ofMoment(casts.localStart(day.fragment()), pattern, COMPUTED);
    }

    /** SQLite would show 24:00 as 00:00. */
    private static Optional<Fragment> ofTime(Value time, String pattern, TimeCasts casts) throws SQLException {
        String onAnyDay = "'0001-01-01 ' || $1";
        Optional<Fragment> plain = ofMoment(time.fragment().in(onAnyDay), pattern, COMPUTED);
        if (plain.isEmpty()
                || !time.type().time().isDeclared()
                || casts.staysPlain(plain.get().sql())) {
            return plain;
        }
        Map<String, String> computed = new HashMap<>(COMPUTED);
        computed.put("HH24", "substr($1, 12, 2)");
        return ofMoment(TimeCasts.shown(time).in(onAnyDay), pattern, computed);
    }

    private static Optional<Fragment> ofMoment(Fragment moment, String pattern, Map<String, String> computed)
            throws SQLException {
        // The empty text keeps a view's column from being taken for a date.
        StringBuilder template = new StringBuilder("('' || strftime('");
        String rest = "', substr($1, 1, 19))";
        int end = 0;
        for (Matcher part = OF_TIME.matcher(pattern); part.find(); end = part.end()) {
            String field = Objects.requireNonNullElse(part.group(1), "").toUpperCase(Locale.ROOT);
            if (computed.containsKey(field)) {
                template.append(rest).append(" || ").append(computed.get(field)).append(" || strftime('");
            } else if (FORMATS.containsKey(field)) {
                template.append(FORMATS.get(field));
            } else {
                template.append(Objects.requireNonNullElse(part.group(2), part.group())
                        .replace("%", "%%")
                        .replace("'", "''")
                        .replace("$", "$' || '"));
            }
        }
        String sql = (template + rest + ")").replace(" || strftime('" + rest, "");
        return end == pattern.length() && end > 0 ? Optional.of(moment.in(sql)) : Optional.empty();
    }

    private static Optional<Fragment> ofNumber(Value value, Matcher pattern) throws SQLException {
        boolean fills = pattern.group(1) == null;
        String shown = Objects.requireNonNullElse(pattern.group(3), "");
        String whole = (pattern.group(2) + shown).replaceAll("[Gg]", ",");
        String places = Objects.requireNonNullElse(pattern.group(4), "");
        boolean hasCommas = whole.contains(",");
        if (whole.isEmpty() || (hasCommas && (!IN_THOUSANDS.matcher(whole).matches() || shown.length() > 3))) {
            return Optional.empty();
        }
        String digits = hasCommas
                ? "iif(abs($1) < 1000, format('%0" + Math.max(1, shown.length())
                        + "d', abs($1)), format('%,d', abs($1)))"
                : "format('%0" + Math.max(1, shown.length()) + "d', abs($1))";
        int kept = fills ? places.length() : places.lastIndexOf('0') + 1;
        if (shown.isEmpty() && !places.isEmpty()) {
            digits = "iif(abs($1) < 1" + (kept == 0 ? " AND $1 <> 0" : "") + ", '', " + digits + ")";
        }
        if (!places.isEmpty()) {
            String fraction = "substr(format('%." + places.length() + "f', abs($1)), -" + places.length() + ")";
            digits += " || '.' || "
                    + (kept == places.length()
                            ? fraction
                            : "substr(%1$s, 1, %2$d) || rtrim(substr(%1$s, %2$d + 1), '0')".formatted(fraction, kept));
        }
        String overflow = (whole + (places.isEmpty() ? "" : "." + places)).replaceAll("\\d", "#");
        String signed = "iif($1 < 0, '-', '') || iif(abs($1) < 1e"
                + whole.replace(",", "").length() + ", " + digits + ", '" + overflow + "')";
        String template = fills ? "format('%" + (overflow.length() + 1) + "s', " + signed + ")" : signed;
        Fragment rounded = value.type().is(Kind.INTEGER)
                ? value.fragment()
                : new Fragment(
                        Casts.roundedOnce(value, places.length(), DecimalSql.GUARD_PLACES),
                        value.fragment().traits());
        return Optional.of(rounded.in("CASE WHEN $1 NOT NULL THEN " + template + " END"));
    }
}
