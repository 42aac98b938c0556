package io.lightraft.jdbc.hrana;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One statement of a request.
 *
 * @param values a Long, Double, String, byte[] or null for each parameter. The list is not copied.
 */
public record Step(When when, String sql, List<@Nullable Object> values) {

    /** The condition under which a step runs. */
    public enum When {
        ALWAYS,
        /** Only if the step before ran and succeeded. */
        AFTER_SUCCESS,
        /** Only if the step before failed, or did not run. */
        AFTER_FAILURE
    }

    public Step(When when, String sql) {
        this(when, sql, List.of());
    }

    /** Whether UTF-8 can express all its texts. Java would encode half a surrogate pair as a question mark. */
    public boolean isEncodable() {
        for (Object value : values) {
            if (value instanceof String text && hasUnpairedSurrogate(text)) {
                return false;
            }
        }
        return !hasUnpairedSurrogate(sql);
    }

    private static boolean hasUnpairedSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return !StandardCharsets.UTF_8.newEncoder().canEncode(text);
            }
        }
        return false;
    }
}
