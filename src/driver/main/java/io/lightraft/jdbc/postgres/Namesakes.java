package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import java.sql.SQLException;
import java.util.List;
import java.util.StringJoiner;

/** The functions that SQLite has too, with another result. */
final class Namesakes {

    /** The 53 bits of a double's fraction. */
    private static final long STEPS = 1L << 53;

    private final Casts casts;

    Namesakes(Casts casts) {
        this.casts = casts;
    }

    /** @param function CONCAT, CONCAT_WS, RANDOM or REGEXP_REPLACE */
    String call(String function, List<Value> arguments) throws SQLException {
        return switch (function) {
            case "RANDOM" -> "((random() & " + (STEPS - 1) + ") * 1.0 / " + STEPS + ")";
            case "REGEXP_REPLACE" -> regexpReplace(arguments);
            default -> concat(function, arguments);
        };
    }

    /** Unlike a cast, these functions write a boolean as one letter. */
    private String concat(String function, List<Value> parts) throws SQLException {
        StringJoiner call = new StringJoiner(", ", function + "(", ")");
        for (Value part : parts) {
            String text = casts.assign(part, DataType.TEXT);
            call.add(part.type().is(Kind.BOOLEAN) ? "substr(" + text + ", 1, 1)" : text);
        }
        return call.toString();
    }

    /** Lightraft's function replaces all matches. To replace only the first, that match takes the rest of the text. */
    private static String regexpReplace(List<Value> arguments) throws SQLException {
        String flags = arguments.size() == 4 ? arguments.get(3).text().orElse("?") : "";
        if (arguments.size() < 3 || arguments.size() > 4 || !flags.matches("[gi]*")) {
            throw new Refusal(
                    "regexp_replace", "Give it a text, a pattern, a replacement, and only the flags g and i.");
        }
        String pattern = (flags.contains("i") ? "'(?si)(?:' || " : "'(?s)(?:' || ")
                + arguments.get(1).operand() + " || ')'";
        String replacement = "replace(" + arguments.get(2).sql() + ", '$', '$$')";
        if (!flags.contains("g")) {
            pattern += " || '(?P<rest>.*)'";
            replacement += " || '${rest}'";
        }
        return "regexp_replace(" + arguments.get(0).sql() + ", " + pattern + ", " + replacement + ")";
    }
}
