package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression.Literal;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Translates the functions of texts whose SQL depends on their arguments. */
final class TextFunctions {
    private TextFunctions() {}

    /** Unlike a cast, {@code concat} and {@code concat_ws} write a boolean as one letter. */
    static void concat(Invocation call) throws SQLException {
        StringJoiner sql = new StringJoiner(", ", call.function() + "(", ")");
        for (Value part : call.values()) {
            String text = call.casts().assign(part, DataType.TEXT);
            sql.add(part.type().is(Kind.BOOLEAN) ? "substr(" + text + ", 1, 1)" : text);
        }
        call.replace(sql.toString());
    }

    static void trim(Invocation call) throws SQLException {
        call.replace(call.function().toLowerCase(Locale.ROOT).replace("b", "") + "(" + call.list() + ")");
    }

    static void substring(Invocation call) throws SQLException {
        call.keep();
        if (call.argument(1) instanceof Literal text
                && text.kind() == Literal.Kind.TEXT
                && !Casts.isNumber(text.value())) {
            throw call.refusal("Write regexp_substr(text, pattern).");
        }
    }

    /** Lightraft's function replaces all matches. To replace only the first, that match takes the rest of the text. */
    static void regexpReplace(Invocation call) throws SQLException {
        List<Value> arguments = call.values();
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
        call.replace("regexp_replace(" + arguments.get(0).sql() + ", " + pattern + ", " + replacement + ")");
    }
}
