package io.lightraft.jdbc.hrana;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One statement of a request.
 *
 * @param sql one statement, or the id of stored SQL (see {@link #stored})
 * @param values a Long, Double, String, byte[] or null for each parameter
 */
public record Step(When when, String sql, List<@Nullable Object> values) {

    private static final char STORED = '\0';

    /** The condition under which a step runs. It depends on the previous step or on the state of the stream. */
    public enum When {
        ALWAYS,
        /** Only if the step before ran and succeeded. */
        AFTER_SUCCESS,
        /** Only if the step before failed, or did not run. */
        AFTER_FAILURE,
        /** Only while no transaction is open. */
        OUTSIDE_TRANSACTION
    }

    /** An empty statement that runs only outside a transaction. Its error is a cheap way to learn that none is open. */
    public static final Step AUTOCOMMIT_PROBE = new Step(When.OUTSIDE_TRANSACTION, "");

    public Step {
        values = Collections.unmodifiableList(new ArrayList<>(values));
    }

    public Step(When when, String sql) {
        this(when, sql, List.of());
    }

    /**
     * Creates a step that refers to SQL by its id, so that the SQL is sent only once. See {@link HranaStream#store}.
     */
    public static Step stored(When when, int id, List<@Nullable Object> values) {
        return new Step(when, STORED + Integer.toString(id), values);
    }

    /** Returns the id of this step's stored SQL, or null if the step has its own SQL. */
    public @Nullable Integer storedId() {
        return !sql.isEmpty() && sql.charAt(0) == STORED ? Integer.valueOf(sql.substring(1)) : null;
    }

    void write(JsonWriter json, int index) {
        json.raw("{");
        switch (when) {
            case ALWAYS -> {}
            case AFTER_SUCCESS ->
                json.raw("\"condition\":{\"type\":\"ok\",\"step\":")
                        .number(index - 1)
                        .raw("},");
            case AFTER_FAILURE ->
                json.raw("\"condition\":{\"type\":\"not\",\"cond\":{\"type\":\"ok\",\"step\":")
                        .number(index - 1)
                        .raw("}},");
            case OUTSIDE_TRANSACTION -> json.raw("\"condition\":{\"type\":\"is_autocommit\"},");
        }
        json.raw("\"stmt\":{");
        Integer stored = storedId();
        if (stored != null) {
            json.raw("\"sql_id\":").number(stored);
        } else {
            json.raw("\"sql\":").string(sql);
        }
        if (!values.isEmpty()) {
            json.raw(",\"args\":[");
            for (int i = 0; i < values.size(); i++) {
                json.raw(i == 0 ? "" : ",").value(values.get(i));
            }
            json.raw("]");
        }
        json.raw("}}");
    }
}
