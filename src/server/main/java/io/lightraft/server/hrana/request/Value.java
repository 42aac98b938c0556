package io.lightraft.server.hrana.request;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * An SQLite value in Hrana's form.
 *
 * @param type {@code null}, {@code integer}, {@code float}, {@code text} or {@code blob}
 * @param value the value; an integer comes as a string, as JavaScript's numbers can't hold 64 bits
 * @param base64 the bytes of a blob, with or without padding
 */
public record Value(
        @Nullable String type,
        @Nullable Object value,
        @Nullable String base64) {

    private static final int MAX_SHOWN_CHARS = 40;

    /** Converts a plain JSON value. A blob is an object with a {@code base64} field. */
    static Value of(@Nullable Object plain) {
        if (plain instanceof Map<?, ?> blob) {
            return new Value("blob", null, blob.get("base64") instanceof String text ? text : null);
        } else if (plain instanceof Boolean yes) {
            return new Value("integer", yes ? 1 : 0, null);
        }
        String type = plain == null
                ? "null"
                : plain instanceof String
                        ? "text"
                        : plain instanceof Double ? "float" : plain instanceof List ? "array" : "integer";
        return new Value(type, plain, null);
    }

    /**
     * Returns the value for SQLite: a Long, Double, String, byte[] or null.
     *
     * @throws IllegalArgumentException if the value doesn't fit the type
     */
    @Nullable
    Object toSqlite() {
        try {
            return "null".equals(type) ? null : parsed();
        } catch (IllegalArgumentException e) {
            String given = StringUtils.truncate(String.valueOf("blob".equals(type) ? base64 : value), MAX_SHOWN_CHARS);
            throw new IllegalArgumentException(given + " is not a valid value of type " + type
                    + ". Supported types: null, integer (64 bits, as a string), float, text and blob (in" + " base64)");
        }
    }

    private Object parsed() {
        if ("integer".equals(type) && value != null) {
            return Long.parseLong(value.toString());
        } else if ("float".equals(type) && value instanceof Number number) {
            return number.doubleValue();
        } else if ("text".equals(type) && value instanceof String text) {
            return text;
        } else if ("blob".equals(type) && base64 != null) {
            return Base64.getDecoder().decode(base64);
        }
        throw new IllegalArgumentException();
    }
}
