/**
 * Implements {@code compatibility=postgresql}: a statement has the effect that it has in PostgreSQL, or fails.
 *
 * <p>{@link io.lightraft.jdbc.postgres.Compatibility} is the entry. A query or a change of rows stays one statement, whose
 * tree {@code DataStatement} rewrites: its {@code Binding} has the names and types, {@code Signatures} the functions, and
 * {@code Expressions} and {@code Clauses} write the SQL. {@code types=declared} then gives its values the forms of their columns.
 * Anything else is interpreted by {@code Statements}, which reads the schema and runs SQLite's statements under the write
 * lock. The driver keeps no state for this: sequences are tables, enums are views,
 * and the rest is in the definitions of the tables, so that it is replicated, backed up and rolled back with them.
 *
 * <p>Tables are altered here also without the option, through {@link io.lightraft.jdbc.postgres.SqliteAlterTable}.
 */
@NullMarked
package io.lightraft.jdbc.postgres;

import org.jspecify.annotations.NullMarked;
