package io.lightraft.sql.transaction.outcome;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.WrittenSql;
import org.springframework.util.StringUtils;

/**
 * Why a transaction can't continue at a later point than it began.
 *
 * @param statement the statement that would answer differently now; empty if no statement is to blame
 */
public record Conflict(String cause, String statement) {

    public static final Conflict SCHEMA =
            new Conflict("the schema, its statistics or the cluster's settings have changed", "");
    public static final Conflict TOO_MUCH_READ =
            new Conflict("the transaction has read too much to be checked for conflicts", "");
    public static final Conflict EARLIER_WRITE =
            new Conflict("one of its earlier writes would give a different result now", "");
    public static final Conflict WHEN_APPLIED = new Conflict("the database changed before it was committed", "");

    public static final Conflict SEQUENCE =
            new Conflict("a client that doesn't use READ COMMITTED has drawn the same value from a sequence", "");

    private static final int MAX_SHOWN_CHARS = 300;

    public static Conflict ofAnswer(String sql) {
        return new Conflict("this statement would give a different result now", sql);
    }

    public static Conflict ofWork(String sql) {
        return new Conflict("checking this statement for conflicts took too long", sql);
    }

    public static Conflict ofRowid(String table) {
        return new Conflict(
                "another write has taken a rowid that was reserved in " + Token.quoted(table)
                        + " (an INSERT outside a transaction doesn't skip reserved rowids)",
                "");
    }

    public static Conflict ofTable(String table) {
        return new Conflict(
                "another write may have changed " + Token.quoted(table)
                        + ", which this transaction had locked as a whole",
                "");
    }

    /** The failure of a deferred transaction, which keeps its snapshot. */
    public StatementResult.Failed ofSnapshot() {
        return new StatementResult.Failed(
                SqlErrors.BUSY_SNAPSHOT,
                "database is locked: another write was committed after this transaction began to read, and "
                        + describe() + ". ROLLBACK and retry the transaction.");
    }

    /** The failure of a concurrent transaction, which is over. */
    public StatementResult.Failed ofConcurrent() {
        return new StatementResult.Failed(
                SqlErrors.BUSY_SNAPSHOT,
                "conflict with another write: " + describe() + ". The transaction was rolled back; retry it.");
    }

    private String describe() {
        return statement.isEmpty()
                ? cause
                : cause + ": " + StringUtils.truncate(WrittenSql.of(statement).shown(), MAX_SHOWN_CHARS);
    }
}
