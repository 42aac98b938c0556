package io.lightraft.sql.apply;

/**
 * What a statement leaves to the next one.
 *
 * @param rowid what {@code last_insert_rowid()} returns
 * @param changes what {@code changes()} returns
 * @param rowsAffected what a statement reports that changes no rows itself
 */
public record Counts(long rowid, long changes, long rowsAffected) {}
