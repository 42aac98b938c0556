package io.lightraft.jdbc.text;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The functions of JDBC's <code>{fn …}</code> escape. Those without a translation go to SQLite as they are. */
public final class EscapeFunctions {

    public static final String NUMERIC = "ABS,ACOS,ASIN,ATAN,ATAN2,CEILING,COS,COT,DEGREES,EXP,FLOOR,LOG,LOG10,MOD,PI,"
            + "POWER,RADIANS,RAND,ROUND,SIGN,SIN,SQRT,TAN,TRUNCATE";
    public static final String STRING =
            "ASCII,CHAR,CHAR_LENGTH,CHARACTER_LENGTH,CONCAT,INSERT,LCASE,LEFT,LENGTH,LOCATE,"
                    + "LTRIM,OCTET_LENGTH,POSITION,REPEAT,REPLACE,RIGHT,RTRIM,SPACE,SUBSTRING,UCASE";
    public static final String TIME_DATE = "CURDATE,CURRENT_DATE,CURRENT_TIME,CURRENT_TIMESTAMP,CURTIME,DAYNAME,"
            + "DAYOFMONTH,DAYOFWEEK,DAYOFYEAR,EXTRACT,HOUR,MINUTE,MONTH,MONTHNAME,NOW,QUARTER,SECOND,TIMESTAMPADD,"
            + "TIMESTAMPDIFF,WEEK,YEAR";
    public static final String SYSTEM = "IFNULL";

    private static final Pattern ARGUMENT = Pattern.compile("\\$(\\d)");

    /** Each line has a name, the number of arguments or the keyword among them, and SQLite's expression. */
    private static final Map<String, String> TEMPLATES = templates("""
            COT/1 1 / tan($1)
            LOG/1 ln($1)
            MOD/2 $1 - $2 * CAST($1 / $2 AS INTEGER)
            RAND/0 (random() & 9007199254740991) / 9007199254740992.0
            ROUND/2 iif($2 < 0, round($1 / power(10, -$2)) * power(10, -$2), round($1, $2))
            TRUNCATE/2 trunc(round($1 * power(10, $2), 8)) / power(10, $2)
            ASCII/1 unicode($1)
            CHAR_LENGTH/1 length($1)
            CHARACTER_LENGTH/1 length($1)
            CONCAT/2 $1 || $2
            INSERT/4 substr($1, 1, $2 - 1) || $4 || substr($1, $2 + $3)
            LCASE/1 lower($1)
            LEFT/2 substr($1, 1, $2)
            LENGTH/1 length(rtrim($1))
            LOCATE/2 instr($2, $1)
            LOCATE/3 instr(substr($2, $3), $1) + ($3 - 1) * (instr(substr($2, $3), $1) > 0)
            POSITION/2 instr($2, $1)
            REPEAT/2 replace(hex(zeroblob($2)), '00', $1)
            RIGHT/2 substr($1, -$2, $2)
            SPACE/1 replace(hex(zeroblob($1)), '00', ' ')
            UCASE/1 upper($1)
            CURDATE/0 CURRENT_DATE
            CURRENT_DATE/0 CURRENT_DATE
            CURTIME/0 CURRENT_TIME
            CURRENT_TIME/0 CURRENT_TIME
            NOW/0 CURRENT_TIMESTAMP
            CURRENT_TIMESTAMP/0 CURRENT_TIMESTAMP
            DAYNAME/1 '["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"]' ->> (strftime('%w', $1) + 0)
            MONTHNAME/1 '["January","February","March","April","May","June","July","August","September","October",\
            "November","December"]' ->> (strftime('%m', $1) - 1)
            DAYOFMONTH/1 strftime('%d', $1) + 0
            DAYOFWEEK/1 strftime('%w', $1) + 1
            DAYOFYEAR/1 strftime('%j', $1) + 0
            DAY/1 strftime('%d', $1) + 0
            HOUR/1 strftime('%H', $1) + 0
            MINUTE/1 strftime('%M', $1) + 0
            MONTH/1 strftime('%m', $1) + 0
            QUARTER/1 (strftime('%m', $1) + 2) / 3
            SECOND/1 strftime('%S', $1) + 0
            WEEK/1 strftime('%V', $1) + 0
            YEAR/1 strftime('%Y', $1) + 0
            CONVERT/DATE date($1)
            CONVERT/TIME time($1)
            CONVERT/TIMESTAMP datetime($1, 'subsec')
            CONVERT/BOOLEAN $1 IS TRUE OR lower($1) = 'true'
            CONVERT/BINARY CAST($1 AS BLOB)
            CONVERT/VARBINARY CAST($1 AS BLOB)
            """);

    private static final Map<String, Integer> SECONDS =
            Map.of("SECOND", 1, "MINUTE", 60, "HOUR", 3_600, "DAY", 86_400, "WEEK", 604_800);
    private static final Map<String, Integer> MONTHS = Map.of("MONTH", 1, "QUARTER", 3, "YEAR", 12);

    private EscapeFunctions() {}

    private static Map<String, String> templates(String lines) {
        Map<String, String> templates = new HashMap<>();
        lines.lines().map(line -> line.split(" ", 2)).forEach(parts -> templates.put(parts[0], parts[1]));
        return Map.copyOf(templates);
    }

    /** Returns SQLite's expression for a call, or null if there is no translation. */
    static @Nullable String translate(String name, List<String> arguments) {
        String call = name + "/" + arguments.size();
        String template = switch (call) {
            case "EXTRACT/2" -> {
                String field = TEMPLATES.get(keyword(arguments.get(0)) + "/1");
                yield field == null ? null : field.replace("$1", "$2");
            }
            case "CONVERT/2" -> {
                String type = keyword(arguments.get(1));
                yield TEMPLATES.getOrDefault("CONVERT/" + type, "CAST($1 AS " + type + ")");
            }
            case "TIMESTAMPADD/3" -> add(keyword(arguments.get(0)));
            case "TIMESTAMPDIFF/3" -> difference(keyword(arguments.get(0)));
            default -> TEMPLATES.get(call);
        };
        if (template == null) {
            return null;
        }
        return ARGUMENT.matcher("(" + template + ")")
                .replaceAll(found ->
                        Matcher.quoteReplacement("(" + arguments.get(Integer.parseInt(found.group(1)) - 1) + ")"));
    }

    private static String keyword(String argument) {
        return argument.toUpperCase(Locale.ROOT).replaceFirst("^SQL_(TSI_)?", "");
    }

    private static @Nullable String add(String unit) {
        boolean months = MONTHS.containsKey(unit);
        if (!months && !SECONDS.containsKey(unit)) {
            return null;
        }
        String shift = months
                ? "$3, ($2 * " + MONTHS.get(unit) + ") || ' months', 'floor'"
                : "$3, ($2 * " + SECONDS.get(unit) + ") || ' seconds'";
        String timestamp = "datetime(" + shift + ", 'subsec')";
        // A date stays a date, or it would not equal a stored one.
        return unit.matches("SECOND|MINUTE|HOUR")
                ? timestamp
                : "iif(length($3) = length(date($3)), date(" + shift + "), " + timestamp + ")";
    }

    /** Counts complete units. */
    private static @Nullable String difference(String unit) {
        if (MONTHS.containsKey(unit)) { // timediff() gives +YYYY-MM-DD and a time
            return "(substr(timediff($3, $2), 1, 1) || '1')"
                    + " * (substr(timediff($3, $2), 2, 4) * 12 + substr(timediff($3, $2), 7, 2)) / " + MONTHS.get(unit);
        }
        return SECONDS.containsKey(unit)
                ? "CAST(round(unixepoch($3, 'subsec') - unixepoch($2, 'subsec'), 3) / " + SECONDS.get(unit)
                        + " AS INTEGER)"
                : null;
    }
}
