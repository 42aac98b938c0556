package io.lightraft.load.imports;

import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** How the text in one column of a file becomes values. */
enum Conversion {
    NONE,
    DECIMAL_POINT,
    DECIMAL_COMMA,
    /** Each value has its own type: it is a number only if it is unquoted, and written as SQLite would write it. */
    LITERALS,
    BASE64,
    // To the forms of the JDBC driver
    TIMESTAMP,
    DATE,
    TIME,
    UUID;

    static Conversion of(NumberStyle style) {
        return style == NumberStyle.POINT ? DECIMAL_POINT : DECIMAL_COMMA;
    }

    boolean readsNumbers() {
        return this == DECIMAL_POINT || this == DECIMAL_COMMA;
    }

    /** Returns null for text that stays as it is. */
    @Nullable
    Object apply(String text, boolean isQuoted) {
        return switch (this) {
            case NONE -> null;
            case DECIMAL_POINT -> NumberStyle.POINT.parse(text);
            case DECIMAL_COMMA -> NumberStyle.COMMA.parse(text);
            case LITERALS -> isQuoted ? null : Literals.number(text);
            case BASE64 -> base64(text);
            case TIMESTAMP -> DriverForms.timestamp(text).orElse(null);
            case DATE -> DriverForms.date(text).orElse(null);
            case TIME -> DriverForms.time(text).orElse(null);
            case UUID -> DriverForms.uuid(text).orElse(null);
        };
    }

    static byte @Nullable [] base64(String text) {
        try {
            return text.length() % 4 == 0 ? Base64.getDecoder().decode(text) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
