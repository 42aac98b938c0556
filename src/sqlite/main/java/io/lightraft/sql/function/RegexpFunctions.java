package io.lightraft.sql.function;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.function.text.RegexpCompiler;
import io.lightraft.sql.function.text.UnicodeEscapes;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;
import org.sqlite.core.DB;

/** {@code REGEXP}, {@code regexp_substr} and {@code regexp_replace}. Used by the thread that uses the connection. */
final class RegexpFunctions {

    private static final int MAX_CACHED = 16;

    /** A group by its number or name, as Go and PCRE2 write it, or as Python does. */
    private static final java.util.regex.Pattern ENCLOSED_GROUP =
            java.util.regex.Pattern.compile("\\$\\{(?<braced>\\w++)}|\\\\g<(?<angled>\\w++)>");

    private interface Body {
        @Nullable
        Object answer(Matcher matcher, String text, OverridingFunction.Arguments arguments) throws SQLException;
    }

    private final SQLiteConnection connection;
    private final Rules rules;
    private final Map<String, Pattern> cache = new HashMap<>();

    private RegexpFunctions(SQLiteConnection connection, Rules rules) {
        this.rules = rules;
        this.connection = connection;
    }

    static void define(SQLiteConnection connection, Rules rules) throws SQLException {
        RegexpFunctions functions = new RegexpFunctions(connection, rules);
        // SQLite turns "text REGEXP pattern" into regexp(pattern, text).
        functions.define("regexp", 2, 0, (matcher, text, in) -> matcher.find() ? 1 : 0);
        functions.define("regexp_substr", 2, 1, (matcher, text, in) -> matcher.find() ? matcher.group() : null);
        functions.define("regexp_replace", 3, 1, (matcher, text, in) -> functions.replace(matcher, text, text(in, 2)));
    }

    /** @param patternIndex which of the first two arguments is the pattern; the other is the text */
    private void define(String name, int arguments, int patternIndex, Body body) throws SQLException {
        OverridingFunction.define(connection, name, arguments, OverridingFunction.DETERMINISTIC, in -> {
            String pattern = text(in, patternIndex);
            String text = text(in, 1 - patternIndex);
            if (pattern == null || text == null) {
                return null;
            }
            Pattern compiled = compile(pattern);
            try {
                return body.answer(
                        compiled.matcher(new MeteredText(text, compiled.programSize(), connection)), text, in);
            } catch (MeteredText.Stopped e) {
                throw e.reason;
            }
        });
    }

    private static @Nullable String text(OverridingFunction.Arguments arguments, int index) throws SQLException {
        byte[] bytes = arguments.text(index);
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    private Pattern compile(String pattern) throws SQLException {
        if (cache.size() > MAX_CACHED) {
            cache.clear();
        }
        try {
            return cache.computeIfAbsent(
                    pattern,
                    given -> RegexpCompiler.compile(rules.extendRegexpSyntax() ? UnicodeEscapes.toHex(given) : given));
        } catch (PatternSyntaxException e) {
            throw failure("invalid regular expression '" + StringUtils.truncate(pattern) + "': " + e.getDescription());
        }
    }

    private @Nullable String replace(Matcher matcher, String text, @Nullable String replacement) throws SQLException {
        if (replacement == null) {
            return null;
        }
        int maxLength = connection.getDatabase().limit(SQLiteLimits.SQLITE_LIMIT_LENGTH.getId(), -1);
        StringBuilder result = new StringBuilder();
        int copied = 0;
        for (int from = 0; from <= text.length() && matcher.find(from); ) {
            result.append(text, copied, matcher.start());
            for (int i = 0; i < replacement.length() && result.length() <= maxLength; ) {
                i = expand(replacement, i, matcher, result);
            }
            if (result.length() > maxLength) {
                return result.toString(); // SQLite refuses it with its own error
            }
            copied = matcher.end();
            from = matcher.start() < copied ? copied : afterCharacter(text, copied);
        }
        return result.append(text, copied, text.length()).toString();
    }

    /** Where to search after an empty match. RE2/J itself would split a surrogate pair. */
    private static int afterCharacter(String text, int at) {
        return at == text.length() ? at + 1 : text.offsetByCodePoints(at, 1);
    }

    /** Appends the character or the group at a position of the replacement, and returns the next position. */
    private int expand(String replacement, int at, Matcher matcher, StringBuilder result) throws SQLException {
        char c = replacement.charAt(at);
        char next = at + 1 < replacement.length() ? replacement.charAt(at + 1) : ' ';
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
        if (mayEnclose && rules.extendRegexpSyntax()) {
            var enclosed = ENCLOSED_GROUP.matcher(replacement).region(at, replacement.length());
            if (enclosed.lookingAt()) {
                String name = enclosed.group(c == '$' ? "braced" : "angled");
                appendGroup(matcher, groupNumber(matcher.pattern(), name, c), result);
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

    private static int groupNumber(Pattern pattern, String name, char sign) throws SQLException {
        Integer number = name.matches("\\d{1,9}")
                ? Integer.valueOf(name)
                : pattern.namedGroups().get(name);
        if (number == null || number > pattern.groupCount()) {
            throw noGroup(StringUtils.truncate(name), sign);
        }
        return number;
    }

    private static SQLException noGroup(String name, char sign) {
        return failure("regexp_replace(): the pattern has no group " + name + ". For the character " + sign
                + " itself, write " + sign + sign);
    }

    private static SQLException failure(String message) {
        return DB.newSQLException(SqlErrors.ERROR, message);
    }
}
