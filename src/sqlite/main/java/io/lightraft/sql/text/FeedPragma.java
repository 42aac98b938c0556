package io.lightraft.sql.text;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The change feed's pragmas that write. SQLite never gets them. */
public enum FeedPragma {
    WATCH,
    UNWATCH,
    CONSUMED;

    /** The query that replaces PRAGMA watch without a value. */
    public static final String WATCHED = "SELECT name FROM main._lightraft_watched ORDER BY name";

    public static final String IN_TRANSACTION =
            "PRAGMA watch and unwatch can't run inside a transaction; send the statement by itself";

    private static final Pattern CONSUMER_NAME = Pattern.compile("[A-Za-z0-9_.:-]{1,100}");
    private static final List<FeedPragma> ALL = List.of(values());

    /** Returns the pragma that a statement is, in the form that {@link SqlText} gives it; null for other statements. */
    public static @Nullable FeedPragma of(SqlHead head) {
        return head.verb().equals("PRAGMA") ? named(head.word()) : null;
    }

    static @Nullable FeedPragma named(String name) {
        return ALL.stream()
                .filter(pragma -> pragma.name().equalsIgnoreCase(name))
                .findAny()
                .orElse(null);
    }

    /** Whether a statement is PRAGMA watch or unwatch, with a value. */
    public static boolean changesWatches(SqlHead head) {
        FeedPragma pragma = of(head);
        return pragma == WATCH || pragma == UNWATCH;
    }

    public static boolean isConsumerName(String name) {
        return CONSUMER_NAME.matcher(name).matches();
    }

    /** Returns the value in a text that {@link #parse} made. */
    public static String argument(String sql) {
        List<Token> tokens = SqlLexer.tokens(sql);
        return tokens.get(tokens.size() - 1).text();
    }

    /** @param value null if the statement has none */
    SqlText parse(String sql, @Nullable String value) {
        String name = name().toLowerCase(Locale.ROOT);
        if (value != null) {
            return SqlText.of("PRAGMA " + name + " = " + Token.literal(value), SqlText.Kind.WRITE);
        }
        String example = this == CONSUMED ? "NAME FROM TO" : "TABLE";
        return this == WATCH
                ? SqlText.of(WATCHED, SqlText.Kind.LOCAL_READ)
                : SqlText.refused(sql, "PRAGMA " + name + " needs a value: PRAGMA " + name + "='" + example + "'");
    }
}
