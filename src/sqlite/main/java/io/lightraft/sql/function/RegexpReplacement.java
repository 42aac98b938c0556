package io.lightraft.sql.function;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import java.sql.SQLException;
import java.util.OptionalInt;
import org.springframework.util.StringUtils;
import org.sqlite.core.DB;

/** The third argument of {@code regexp_replace}: a template of characters, and of references to a match's groups. */
final class RegexpReplacement {

    /** A group by its number or name, as Go and PCRE2 write it, or as Python does. */
    private static final java.util.regex.Pattern ENCLOSED_GROUP =
            java.util.regex.Pattern.compile("\\$\\{(?<braced>\\w++)}|\\\\g<(?<angled>\\w++)>");

    private final String template;
    private final Rules rules;

    RegexpReplacement(String template, Rules rules) {
        this.template = template;
        this.rules = rules;
    }

    /** Appends the replacement for a match. Stops early once the result is longer than {@code maxLength}. */
    void appendTo(StringBuilder result, Matcher matcher, int maxLength) throws SQLException {
        int at = 0;
        while (at < template.length() && result.length() <= maxLength) {
            at = appendNext(at, matcher, result);
        }
    }

    /** Appends the character or the group at a position of the template, and returns the next position. */
    private int appendNext(int at, Matcher matcher, StringBuilder result) throws SQLException {
        char c = template.charAt(at);
        char next = at + 1 < template.length() ? template.charAt(at + 1) : ' ';
        boolean isSign = c == '$' || c == '\\';
        if (isSign && next >= '0' && next <= '9') {
            int number = next - '0';
            if (number > matcher.groupCount()) {
                throw noGroup(String.valueOf(next), c);
            }
            appendGroup(matcher, number, result);
            return at + 2;
        }
        boolean mayEnclose = (c == '$' && next == '{') || (c == '\\' && next == 'g');
        if (mayEnclose && rules.extendsRegexpSyntax()) {
            var enclosed = ENCLOSED_GROUP.matcher(template).region(at, template.length());
            if (enclosed.lookingAt()) {
                String name = enclosed.group(c == '$' ? "braced" : "angled");
                OptionalInt number = groupNumber(matcher.pattern(), name);
                if (number.isPresent()) {
                    appendGroup(matcher, number.getAsInt(), result);
                } else if (rules.keepsPlaceholdersInReplacements()) {
                    result.append(enclosed.group());
                } else {
                    throw noGroup(StringUtils.truncate(name), c);
                }
                return enclosed.end();
            }
        }
        boolean isDoubledDollar = c == '$' && next == '$';
        boolean isBackslashEscape = c == '\\' && (next == '\\' || next == '$');
        if (isDoubledDollar || isBackslashEscape) {
            result.append(next);
            return at + 2;
        }
        result.append(c);
        return at + 1;
    }

    private static void appendGroup(Matcher matcher, int number, StringBuilder result) {
        String group = matcher.group(number);
        if (group != null) {
            result.append(group);
        }
    }

    private static OptionalInt groupNumber(Pattern pattern, String name) {
        Integer number = name.matches("\\d{1,9}")
                ? Integer.valueOf(name)
                : pattern.namedGroups().get(name);
        return number == null || number > pattern.groupCount() ? OptionalInt.empty() : OptionalInt.of(number);
    }

    private static SQLException noGroup(String name, char sign) {
        return DB.newSQLException(
                SqlErrors.ERROR,
                "regexp_replace(): the pattern has no group " + name + ". For the character " + sign + " itself, write "
                        + sign + sign);
    }
}
