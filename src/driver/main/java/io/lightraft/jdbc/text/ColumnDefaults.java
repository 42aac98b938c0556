package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import java.util.Optional;

/** Translates the computed column defaults of PostgreSQL, H2 and MySQL, for the tools that generate tables. */
public final class ColumnDefaults {

    /** What the current time becomes in a DATE column. With a time of day, it would equal no date. */
    public static final String TODAY = "CURRENT_DATE";

    private final String now;
    private final String randomUuid;

    /** Takes the SQL for the current time and for a new UUID. */
    public ColumnDefaults(String now, String randomUuid) {
        this.now = now;
        this.randomUuid = randomUuid;
    }

    /** Translates the defaults in CREATE TABLE or ALTER TABLE. SQLite needs parentheses around any function call. */
    public String inStatement(String sql) {
        Tokens tokens = new Tokens(sql);
        for (int i = 0; i < tokens.size(); i++) {
            if (tokens.is(i, "DEFAULT") && !tokens.is(i - 1, "SET", "BY")) {
                translate(tokens, i + 1);
            }
        }
        return tokens.output();
    }

    private void translate(Tokens tokens, int first) {
        boolean isCall = tokens.is(first + 1, "(") && !tokens.is(first, "(", "-", "+");
        int last = tokens.skip(isCall ? first + 1 : first) - 1;
        if (last >= tokens.size()) {
            return;
        }
        boolean isParenthesized = tokens.is(first, "(");
        String written = tokens.source(isParenthesized ? new Range(first + 1, last - 1) : new Range(first, last));
        Optional<String> translated = function(written);
        if (isNow(written) && isInDateColumn(tokens, first)) {
            translated = Optional.of(TODAY);
        }
        if (translated.isPresent() || isCall) {
            tokens.replace(first, last, "(" + translated.orElse(written) + ")");
        }
    }

    /** Whether an expression is the current date and time, however a database spells that. */
    public boolean isNow(String expression) {
        return expression.equalsIgnoreCase("CURRENT_TIMESTAMP")
                || function(expression).equals(Optional.of(now));
    }

    /** Looks back for the start of the column: a comma, ADD COLUMN, or the parenthesis around all columns. */
    private static boolean isInDateColumn(Tokens tokens, int token) {
        int level = tokens.parent(token);
        for (int i = token; i >= 0; i--) {
            boolean separates = tokens.is(i, ",", "COLUMN") && tokens.parent(i) == level;
            if (separates || i == level) {
                int name = i + 1;
                return tokens.is(name + 1, "DATE");
            }
        }
        return false;
    }

    /** Returns SQLite's form of an expression, if that is one call of a function that it lacks. */
    public Optional<String> function(String expression) {
        Tokens tokens = new Tokens(expression);
        boolean hasParentheses = tokens.is(1, "(") && tokens.skip(1) == tokens.size();
        if (!hasParentheses && tokens.size() != 1) {
            return Optional.empty();
        }
        return switch (tokens.word(0)) {
            case "LOCALTIMESTAMP", "SYSDATE" -> Optional.of(now);
            case "LOCALTIME" -> Optional.of("CURRENT_TIME");
            default -> hasParentheses ? call(tokens.word(0)) : Optional.empty();
        };
    }

    private Optional<String> call(String function) {
        return switch (function) {
            case "NOW", "CURRENT_TIMESTAMP", "CLOCK_TIMESTAMP", "STATEMENT_TIMESTAMP", "TRANSACTION_TIMESTAMP" ->
                Optional.of(now);
            case "CURRENT_DATE", "CURRENT_TIME" -> Optional.of(function);
            case "GEN_RANDOM_UUID", "UUID_GENERATE_V4", "RANDOM_UUID", "UUID" -> Optional.of(randomUuid);
            default -> Optional.empty();
        };
    }
}
