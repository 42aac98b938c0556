package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Respells the classes of characters that are only ASCII in the node's regular expressions, and not in PostgreSQL's. */
final class RegularExpressions {

    private static final String WORD = "\\pL\\p{Nd}_";
    private static final Map<String, String> CLASSES = Map.of(
            "[:alpha:]",
            "\\pL",
            "[:alnum:]",
            "\\pL\\p{Nd}",
            "[:upper:]",
            "\\p{Lu}",
            "[:lower:]",
            "\\p{Ll}",
            "[:word:]",
            WORD,
            "\\w",
            WORD);

    /** An escape, a named class, or what opens or closes brackets. */
    private static final Pattern PART = Pattern.compile("(?s)\\\\.|\\[:[a-z]+:]|\\[\\^?]?|]");

    private RegularExpressions() {}

    /** Translates the pattern of a match, if it is a constant, and no index has it. */
    static void translate(Expressions expressions, Expression match, Expression pattern) throws SQLException {
        if (pattern.bare() instanceof Parameter parameter) {
            expressions.context.converts(parameter, DataType.PATTERN);
        } else if (pattern.bare() instanceof Literal text
                && text.kind() == Literal.Kind.TEXT
                && !expressions.context.mayBeIndexed(match)
                && !expressions.context.mayBeIndexed(text)) {
            expressions.out.replace(text, SqlNames.literal(translate(text.value())));
        }
    }

    static String translate(String pattern) throws Refusal {
        StringBuilder translated = new StringBuilder();
        boolean isInBrackets = false;
        Matcher part = PART.matcher(pattern);
        while (part.find()) {
            String written = part.group();
            String characters = CLASSES.get(written);
            if (written.equals("\\W") && isInBrackets) {
                throw new Refusal(SqlNames.literal(pattern), "Write \\W outside the brackets, after a |.");
            } else if (written.equals("\\W")) {
                written = "[^" + WORD + "]";
            } else if (characters != null) {
                written = isInBrackets ? characters : "[" + characters + "]";
            } else if (!written.startsWith("\\") && !written.startsWith("[:")) {
                isInBrackets = written.startsWith("[") && !(isInBrackets && written.endsWith("]"));
            }
            part.appendReplacement(translated, Matcher.quoteReplacement(written));
        }
        return part.appendTail(translated).toString();
    }
}
