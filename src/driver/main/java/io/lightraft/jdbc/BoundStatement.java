package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.text.LockingClause;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.Pragmas;
import io.lightraft.jdbc.text.SqlKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A statement with its parameter values.
 *
 * @param values a Long, Double, String, byte[] or null for each parameter
 * @param written what it was rewritten from, or null if it doesn't depend on the schema
 */
record BoundStatement(
        ParsedSql parsed,
        List<@Nullable Object> values,
        @Nullable Written written) {

    /** A statement as the program gave it. */
    record Written(ParsedSql sql, List<Argument> arguments) {}

    BoundStatement(ParsedSql parsed, List<@Nullable Object> values) {
        this(parsed, values, null);
    }

    BoundStatement(String sql, List<@Nullable Object> values) {
        this(ParsedSql.of(sql), values);
    }

    BoundStatement(String sql) {
        this(sql, List.of());
    }

    String sql() {
        return parsed.text();
    }

    SqlKind kind() {
        return parsed.kind();
    }

    /** Whether it begins a transaction when auto-commit is off. A pool ends none after its initial settings. */
    boolean needsTransaction() {
        return kind() == SqlKind.PRAGMA ? !Pragmas.needsNoTransaction(sql()) : kind() != SqlKind.NO_TRANSACTION;
    }

    /** Returns a statement with the same values, and a text that the driver may have rewritten. */
    BoundStatement withSql(String sql) {
        return sql.equals(sql()) ? this : new BoundStatement(ParsedSql.of(sql), values, written);
    }

    BoundStatement rewrittenFrom(Written original) {
        return new BoundStatement(parsed, values, original);
    }

    BoundStatement withoutLock() {
        return withSql(LockingClause.removeFrom(sql()));
    }

    Step step(When when) {
        return new Step(when, sql(), values);
    }
}
