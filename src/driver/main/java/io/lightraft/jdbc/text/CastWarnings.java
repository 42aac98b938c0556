package io.lightraft.jdbc.text;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Warns of casts to types that SQLite lacks. It converts the value to a number instead, and reports no error. */
final class CastWarnings {

    private static final Pattern CAST = Pattern.compile("cast", Pattern.CASE_INSENSITIVE | Pattern.LITERAL);
    private static final int MAX_REPORTED = 10_000;
    private static final int MAX_SHOWN_CHARS = 500;

    /** Hashes of the statements reported, without their literals. Otherwise each new value would be a new warning. */
    private static final Set<Integer> REPORTED = ConcurrentHashMap.newKeySet();

    private CastWarnings() {}

    static void check(String sql) {
        if (!CAST.matcher(sql).find()) {
            return;
        }
        Tokens tokens = new Tokens(sql);
        for (int i = 0; i < tokens.size(); i++) {
            boolean startsType = tokens.is(i, "AS") && tokens.is(tokens.parent(i) - 1, "CAST");
            boolean ofNull = tokens.is(i - 1, "NULL") && tokens.is(i - 2, "(");
            String type = tokens.word(i + 1);
            Optional<String> advice = startsType && !ofNull ? advice(type) : Optional.empty();
            if (advice.isPresent()) {
                report(withoutLiterals(tokens), type, advice.get());
                return;
            }
        }
    }

    /** Returns what to write instead of a cast, or empty for a type to which SQLite can cast. */
    private static Optional<String> advice(String type) {
        return switch (type) {
            case "DATE" -> Optional.of("Write date(x)");
            case "TIME", "TIMETZ" -> Optional.of("Write time(x)");
            case "TIMESTAMP", "TIMESTAMPTZ", "DATETIME", "DATETIME2" ->
                Optional.of("Write datetime(x), or leave out the cast");
            case "INTERVAL" -> Optional.of("Write a modifier, as in datetime(x, '-1 day')");
            case "UUID", "JSON", "JSONB", "BYTEA" -> Optional.of("Leave out the cast");
            case "BOOLEAN", "BOOL" -> Optional.of("Write a comparison, such as x <> 0");
            default -> Optional.empty();
        };
    }

    private static String withoutLiterals(Tokens tokens) {
        for (int i = 0; i < tokens.size(); i++) {
            if (tokens.word(i).matches("(?s)(X?'|\\.?\\d).*") || tokens.parameter(i) > 0) {
                tokens.replace(i, "?");
            }
        }
        return tokens.output();
    }

    private static void report(String statement, String type, String advice) {
        if (REPORTED.size() < MAX_REPORTED && REPORTED.add(statement.hashCode())) {
            System.getLogger("io.lightraft.jdbc")
                    .log(
                            Level.WARNING,
                            "SQLite has no type " + type + ", so CAST(x AS " + type + ") turns a text into a number. "
                                    + advice + ". See \"Coming from PostgreSQL or H2\" in the manual."
                                    + " Statement: "
                                    + statement.substring(0, Math.min(statement.length(), MAX_SHOWN_CHARS)));
        }
    }
}
