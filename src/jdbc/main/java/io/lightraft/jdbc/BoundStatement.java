package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.text.LockingClause;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A statement with its parameter values.
 *
 * @param values a Long, Double, String, byte[] or null for each parameter
 */
record BoundStatement(String sql, List<@Nullable Object> values) {

    BoundStatement(String sql) {
        this(sql, List.of());
    }

    BoundStatement withoutLock() {
        return new BoundStatement(LockingClause.removeFrom(sql), values);
    }

    Step step(When when) {
        return new Step(when, sql, values);
    }
}
