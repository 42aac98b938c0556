package io.lightraft.sql.connection;

import io.lightraft.sql.command.StatementResult;

/**
 * What a statement leaves to the next one.
 *
 * @param rowid what {@code last_insert_rowid()} returns
 * @param changes what {@code changes()} returns
 * @param rowsAffected what a statement reports that changes no rows itself
 */
public record Counts(long rowid, long changes, long rowsAffected) {

    /** Returns the counts that follow these, after a statement with that result. */
    public Counts after(StatementResult result) {
        return switch (result) {
            case StatementResult.Changed changed ->
                new Counts(changed.lastInsertRowid(), changed.rowsAffected(), changed.rowsAffected());
            case StatementResult.Rows rows ->
                rows.rowsAffected() < 0
                        ? this
                        : new Counts(rows.lastInsertRowid(), rows.rowsAffected(), rows.rowsAffected());
            case StatementResult.Failed _ -> this;
        };
    }
}
