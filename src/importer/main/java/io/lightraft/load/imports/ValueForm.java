package io.lightraft.load.imports;

import io.lightraft.jdbc.postgres.JsonText;
import java.sql.SQLException;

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

    /** Returns the form of a column in a table for that mode, by the name of its limit. */
    static ValueForm of(String limit) {
        return switch (limit) {
            case "REAL" -> SINGLE_PRECISION;
            case "JSONB" -> JSONB;
            default -> limit.startsWith("CHAR(") ? UNPADDED : DECLARED;
        };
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
