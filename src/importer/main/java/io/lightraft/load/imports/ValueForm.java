package io.lightraft.load.imports;

import io.lightraft.jdbc.postgres.JsonText;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.regex.Pattern;

/** The form in which {@code compatibility=postgresql-15} stores a value, where only the name of a CHECK tells it. */
enum ValueForm {
    /** The column is not in a table for that mode. */
    NONE,
    /** The declared type says it all. */
    DECLARED,
    /** A {@code real}. */
    SINGLE_PRECISION,
    /** A {@code char(n)}, which is stored without its trailing spaces. */
    UNPADDED,
    /** A {@code jsonb}, whose comparisons rely on its one spelling. */
    JSONB;

    /** Returns the form of a column in the definition of a table for that mode. */
    static ValueForm of(String column, String table) {
        if (hasLimit("REAL", column, table)) {
            return SINGLE_PRECISION;
        } else if (hasLimit("JSONB", column, table)) {
            return JSONB;
        }
        return hasLimit("CHAR\\(\\d+\\)", column, table) ? UNPADDED : DECLARED;
    }

    private static boolean hasLimit(String limit, String column, String table) {
        return Pattern.compile(" fits " + limit + "\" CHECK ?\\((\\w+\\()*" + Pattern.quote(Token.quoted(column)))
                .matcher(table)
                .find();
    }

    /** A number that is too large, or a text that is no JSON, stays as it is, for the CHECK to refuse. */
    Object apply(Object value) {
        return switch (value) {
            case Number number
            when this == SINGLE_PRECISION && Float.isFinite(number.floatValue()) -> Double.valueOf(number.floatValue());
            case String text when this == UNPADDED -> text.replaceFirst("(?<! ) +\\z", "");
            case String text when this == JSONB -> canonical(text);
            default -> value;
        };
    }

    private static String canonical(String json) {
        try {
            return JsonText.canonical(json);
        } catch (SQLException _) {
            return json;
        }
    }
}
