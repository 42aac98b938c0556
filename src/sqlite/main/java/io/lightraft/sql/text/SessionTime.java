package io.lightraft.sql.text;

import io.lightraft.sql.command.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The time zone of a statement's session, and the start of its transaction. The client names the zone in a comment; see
 * docs/driver-protocol.md. For such a statement the session's node adds the start as a named value, which every format
 * carries, and which leaves the text the same for all transactions. No parameter can have these names.
 */
public final class SessionTime {

    private static final String START = "transaction start";
    private static final String ZONE = "session zone";
    private static final String COMMENT_START = "/*zone ";
    private static final Pattern COMMENT =
            Pattern.compile("/\\*zone ([^*]*)\\*/|/\\*.*?\\*/|--[^\\n]*", Pattern.DOTALL);

    private SessionTime() {}

    /** Returns the text that describes the zone, if the statement has one. */
    public static Optional<String> zoneOf(Statement statement) {
        if (statement.named().get(ZONE) instanceof String zone) {
            return Optional.of(zone);
        }
        String sql = statement.sql();
        List<Token> words = sql.contains(COMMENT_START) ? SqlLexer.tokens(sql, 0, 2) : List.of();
        if (words.size() == 2) {
            Matcher comment =
                    COMMENT.matcher(sql).region(words.get(0).end(), words.get(1).start());
            while (comment.find()) {
                if (comment.group(1) != null) {
                    return Optional.of(comment.group(1));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the start of the statement's transaction, in milliseconds since 1970. */
    public static OptionalLong startOf(Statement statement) {
        return statement.named().get(START) instanceof Long millis ? OptionalLong.of(millis) : OptionalLong.empty();
    }

    /** Adds the start of its transaction to a statement that names a zone. Others stay as they are. */
    public static Statement withStart(Statement statement, long startMillis) {
        return zoneOf(statement).isPresent() ? with(statement, START, startMillis) : statement;
    }

    /** Gives a statement that was derived from another one the zone and the start of that one. */
    public static Statement inherit(Statement derived, Statement original) {
        Optional<String> zone = derived.sql().equals(original.sql()) ? Optional.empty() : zoneOf(original);
        Statement zoned = zone.isPresent() ? with(derived, ZONE, zone.get()) : derived;
        OptionalLong start = startOf(original);
        return start.isPresent() && startOf(zoned).isEmpty() ? with(zoned, START, start.getAsLong()) : zoned;
    }

    /** Returns the named values that the client has given. */
    public static Map<String, @Nullable Object> givenValues(Statement statement) {
        Map<String, @Nullable Object> named = statement.named();
        if (!named.containsKey(START) && !named.containsKey(ZONE)) {
            return named;
        }
        Map<String, @Nullable Object> given = new LinkedHashMap<>(named);
        given.remove(START);
        given.remove(ZONE);
        return given;
    }

    private static Statement with(Statement statement, String name, Object value) {
        Map<String, @Nullable Object> named = new LinkedHashMap<>(statement.named());
        named.put(name, value);
        return new Statement(statement.sql(), statement.positional(), named);
    }
}
