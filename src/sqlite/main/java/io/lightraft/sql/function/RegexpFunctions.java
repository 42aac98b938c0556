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

    /** Which of a function's first two arguments is the pattern, and which the text. */
    private enum Order {
        PATTERN_FIRST(0, 1),
        TEXT_FIRST(1, 0);

        final int pattern;
        final int text;

        Order(int pattern, int text) {
            this.pattern = pattern;
            this.text = text;
        }
    }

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
        functions.define("regexp", 2, Order.PATTERN_FIRST, (matcher, text, in) -> matcher.find() ? 1 : 0);
        functions.define(
                "regexp_substr", 2, Order.TEXT_FIRST, (matcher, text, in) -> matcher.find() ? matcher.group() : null);
        functions.define(
                "regexp_replace",
                3,
                Order.TEXT_FIRST,
                (matcher, text, in) -> functions.replace(matcher, text, text(in, 2)));
    }

    private void define(String name, int arguments, Order order, Body body) throws SQLException {
        OverridingFunction.define(connection, name, arguments, OverridingFunction.DETERMINISTIC, in -> {
            String pattern = text(in, order.pattern);
            String text = text(in, order.text);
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
                    given -> RegexpCompiler.compile(rules.extendsRegexpSyntax() ? UnicodeEscapes.toHex(given) : given));
        } catch (PatternSyntaxException e) {
            throw DB.newSQLException(
                    SqlErrors.ERROR,
                    "invalid regular expression '" + StringUtils.truncate(pattern) + "': " + e.getDescription());
        }
    }

    private @Nullable String replace(Matcher matcher, String text, @Nullable String replacement) throws SQLException {
        if (replacement == null) {
            return null;
        }
        int maxLength = connection.getDatabase().limit(SQLiteLimits.SQLITE_LIMIT_LENGTH.getId(), -1);
        StringBuilder result = new StringBuilder();
        RegexpReplacement template = new RegexpReplacement(replacement, rules);
        int copied = 0;
        int from = 0;
        while (from <= text.length() && matcher.find(from)) {
            result.append(text, copied, matcher.start());
            template.appendTo(result, matcher, maxLength);
            if (result.length() > maxLength) {
                return result.toString(); // SQLite refuses it with its own error
            }
            copied = matcher.end();
            boolean isEmptyMatch = matcher.start() == copied;
            from = isEmptyMatch ? afterCharacter(text, copied) : copied;
        }
        return result.append(text, copied, text.length()).toString();
    }

    /** Where to search after an empty match. RE2/J itself would split a surrogate pair. */
    private static int afterCharacter(String text, int at) {
        return at == text.length() ? at + 1 : text.offsetByCodePoints(at, 1);
    }
}
