package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.text.LockingClause;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.Pragmas;
import io.lightraft.jdbc.text.SqlKind;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A statement with its parameter values.
 *
 * @param values a Long, Double, String, byte[] or null for each parameter
 * @param unbound the program's values for what is bound only when its turn comes: several statements, or calls of sequences
 * @param rewriting what has made it, or null if it doesn't depend on the schema
 */
record BoundStatement(
        ParsedSql parsed,
        List<@Nullable Object> values,
        @Nullable Rewriting rewriting,
        Attribution attribution,
        List<Argument> unbound) {

    /** Makes the statement from the program's again, for the schema as it is known now. */
    interface Rewriting {
        BoundStatement repeat(TableKeys.Query query) throws SQLException;
    }

    BoundStatement(ParsedSql parsed, List<@Nullable Object> values) {
        this(parsed, values, null, Attribution.of(parsed.text()), List.of());
    }

    BoundStatement(String sql, List<@Nullable Object> values) {
        this(ParsedSql.of(sql), values);
    }

    BoundStatement(String sql) {
        this(sql, List.of());
    }

    /** Creates a statement that the driver sends for itself. */
    static BoundStatement ofDriver(String sql, @Nullable Object... values) {
        return new BoundStatement(ParsedSql.of(sql), Arrays.asList(values), null, Attribution.DRIVER, List.of());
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
        return sql.equals(sql())
                ? this
                : new BoundStatement(ParsedSql.of(sql), values, rewriting, attribution, unbound);
    }

    BoundStatement rewrittenBy(Rewriting original) {
        return new BoundStatement(parsed, values, original, attribution, unbound);
    }

    BoundStatement attributed(Attribution source) {
        return new BoundStatement(parsed, values, rewriting, source, unbound);
    }

    BoundStatement toBeBoundTo(List<Argument> given) {
        return new BoundStatement(parsed, values, rewriting, attribution, given);
    }

    BoundStatement withoutLock() {
        return withSql(LockingClause.removeFrom(sql()));
    }

    Step step(When when) {
        return new Step(when, attribution.noteIn(sql()), values);
    }
}
