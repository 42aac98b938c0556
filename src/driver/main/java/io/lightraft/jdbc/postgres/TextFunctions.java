package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Translates the functions of texts whose SQL depends on their arguments. */
final class TextFunctions {
    /** Makes a JSON array of the parts. The separator first becomes a character that JSON doesn't escape. */
    static final String SPLIT_PART = "CASE WHEN $1 || $2 || $3 NOT NULL THEN coalesce(('[' || replace(json_quote('' ||"
            + " replace($1, $2, char(64976))), char(64976), '\",\"') || ']') ->> ('$[' || iif($3 < 0, '#' || $3, $3 - 1) || ']'), '') END";

    private static final Pattern GROUP = Pattern.compile("(?<!\\\\)\\((?!\\?)");

    private static final Pattern POSTGRES_PATTERN = Pattern.compile("%[-*\\d]*[$IL]");

    private static final Pattern STRING_FIELD = Pattern.compile("%%|%(-?[1-9]\\d*)?s");

    private TextFunctions() {}

    /** Returns the SQL for what {@code lpad} and {@code rpad} add to a text. */
    static String padding(String fill) {
        return "substr(replace(hex(zeroblob(max($2 - length($1), 0))), '00', " + fill
                + "), 1, max($2 - length($1), 0))";
    }

    static void concat(Invocation call) throws SQLException {
        StringJoiner sql = new StringJoiner(", ", call.function() + "(", ")");
        for (int i = 0; i < call.count(); i++) {
            sql.add(asText(call, i));
        }
        call.replace(sql.toString());
    }

    /** SQLite's function of this name is C's. Programs may use its patterns, but it knows none of PostgreSQL's except %s. */
    static void format(Invocation call) throws SQLException {
        call.keep();
        String pattern = call.value(0).text().orElse("%?");
        String others = STRING_FIELD.matcher(pattern).replaceAll("");
        if (POSTGRES_PATTERN.matcher(others).find()) {
            throw call.refusal("Use only %s in its pattern. Write quote(x) for %L.");
        } else if (others.contains("%") || call.mayBeIndexed()) {
            return;
        } else if (pattern.replace("%%", "").split("%", -1).length > call.count()) {
            throw Invalid.value("22023", "format has too few arguments. Give it one for each %s.");
        }
        // Without the flag !, SQLite counts a field's width in bytes.
        String inCharacters = STRING_FIELD
                .matcher(pattern)
                .replaceAll(field -> field.group(1) == null ? field.group() : "%!" + field.group(1) + "s");
        if (!inCharacters.equals(pattern)) {
            call.expressions().out.replace(call.argument(0), SqlNames.literal(inCharacters));
        }
        for (int i = 1; i < call.count(); i++) {
            call.expressions().out.replace(call.argument(i), asText(call, i));
        }
    }

    /** Unlike a cast, this writes a boolean as one letter. */
    private static String asText(Invocation call, int argument) throws SQLException {
        call.expressions().context.becomesText(call.argument(argument));
        call.expressions().pad(call.node(), call.argument(argument));
        Value value = call.value(argument);
        String text = call.casts().assign(value, DataType.TEXT);
        return value.type().is(Kind.BOOLEAN) ? "substr(" + text + ", 1, 1)" : text;
    }

    static void octetLength(Invocation call) throws SQLException {
        call.keep();
        call.expressions().pad(call.node(), call.argument(0));
    }

    static void trim(Invocation call) throws SQLException {
        call.replace(call.function().toLowerCase(Locale.ROOT).replace("b", "") + "(" + call.list() + ")");
    }

    static void substring(Invocation call) throws SQLException {
        requirePositionsOrLiterals(call);
        Optional<String> pattern = call.value(1).text().filter(text -> call.count() == 2 || !Casts.isNumber(text));
        if (pattern.isPresent() && call.count() == 2) { // it gives the first group, if there is one
            boolean hasGroup = GROUP.matcher(pattern.get()).find();
            String whole = "(?s)^.*?(" + (hasGroup ? "?:" : "") + RegularExpressions.translate(pattern.get()) + ").*";
            Fragment regex = Fragment.plain(SqlNames.literal(whole));
            call.replace(Fragment.fill(
                            "CASE WHEN $1 REGEXP $2 THEN regexp_replace($1, $2, '\\1') END",
                            List.of(call.value(0).fragment(), regex))
                    .sql());
        } else if (pattern.isPresent()) {
            throw call.refusal("Write regexp_substr(text, pattern).");
        } else if (call.node().hasOwnSyntax()) {
            if (call.count() == 3
                    && call.argument(2) instanceof Literal length
                    && length.value().startsWith("-")) {
                throw Invalid.value("22011", "The length of a substring is negative. Give it 0 or more.");
            }
            call.fill(
                    call.count() == 2
                            ? "substr($1, max($2, 1))"
                            : "substr($1, max($2, 1), max($3 + min($2, 1) - 1, 0))");
        } else {
            substr(call);
        }
    }

    /** PostgreSQL takes any text for a pattern, where SQLite would read it as position 0. */
    private static void requirePositionsOrLiterals(Invocation call) throws SQLException {
        String advice = "Write regexp_substr(text, pattern), or cast the position to an integer.";
        for (int i = 1; i < call.count(); i++) {
            Value value = call.value(i);
            boolean isComputed = value.text().isEmpty();
            if (isComputed && value.type().is(Kind.TEXT)) {
                throw call.refusal(advice);
            } else if (isComputed && value.type().is(Kind.UNKNOWN) && !call.expressions().isDefinition) {
                String failure = Failures.raise("22023", "A position of substring is a text. " + advice);
                call.expressions()
                        .out
                        .convert(call.argument(i), given -> given.in("iif(typeof($1) = 'text', " + failure + ", $1)"));
            }
        }
    }

    /** SQLite counts a negative start from the end, and a negative length backwards. */
    static void substr(Invocation call) throws SQLException {
        call.keep();
        String advice = "Give it no negative start or length. For the end of a text, write right(text, n).";
        for (int i = 1; i < call.count() && !call.expressions().isDefinition && !call.mayBeIndexed(); i++) {
            Expression number = call.argument(i);
            if (number.bare() instanceof Literal constant && constant.value().startsWith("-")) {
                throw call.refusal(advice);
            } else if (!(number.bare() instanceof Literal)
                    && !call.expressions().sequenceCalls.findsIn(number)) {
                String failure = Failures.raise("22011", "Invalid argument for substr. " + advice);
                call.expressions()
                        .out
                        .convert(number, value -> value.in("CASE WHEN $1 < 0 THEN " + failure + " ELSE $1 END"));
            }
        }
    }

    /** SQLite takes no separator with DISTINCT, so its commas are marked by a character that Unicode leaves to programs. */
    static void stringAgg(Invocation call) throws SQLException {
        if (!call.node().isDistinct() || call.count() != 2) {
            call.keep();
            return;
        }
        String separator = call.value(1).sql();
        call.aggregate("group_concat", "char(64976) || " + call.value(0).operand());
        call.replace("substr(replace(" + call.sql() + ", ',' || char(64976), " + separator + "), 2)");
    }

    static void regexpSubstr(Invocation call) throws SQLException {
        if (call.count() != 2) {
            throw call.refusal("Give it only a text and a pattern.");
        }
        call.keep();
        RegularExpressions.translate(call.expressions(), call.node(), call.argument(1));
    }

    /** Lightraft's function replaces all matches. To replace only the first, that match takes the rest of the text. */
    static void regexpReplace(Invocation call) throws SQLException {
        RegularExpressions.translate(call.expressions(), call.node(), call.argument(1));
        List<Value> arguments = call.values();
        String flags = arguments.size() == 4 ? arguments.get(3).text().orElse("?") : "";
        if (arguments.size() < 3 || arguments.size() > 4 || !flags.matches("[gi]*")) {
            throw new Refusal(
                    "regexp_replace", "Give it a text, a pattern, a replacement, and only the flags g and i.");
        }
        if (arguments.get(2).text().orElse("").contains("\\&")) {
            throw call.refusal("Put the pattern in parentheses, and write \\1 for the whole match.");
        }
        String pattern = (flags.contains("i") ? "'(?si)(?:' || " : "'(?s)(?:' || ")
                + arguments.get(1).operand() + " || ')'";
        String replacement = "replace(" + arguments.get(2).sql() + ", '$', '$$')";
        if (!flags.contains("g")) {
            pattern += " || '(?P<rest>.*)'";
            replacement += " || '${rest}'";
        }
        call.replace("regexp_replace(" + arguments.get(0).sql() + ", " + pattern + ", " + replacement + ")");
    }
}
