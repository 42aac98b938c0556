package io.lightraft.jdbc.hrana;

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
}
