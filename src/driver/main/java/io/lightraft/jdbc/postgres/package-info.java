/**
 * Implements {@code compatibility=postgresql-15}: a statement has the effect that it has in PostgreSQL, or fails.
 *
 * <p>{@link io.lightraft.jdbc.postgres.Compatibility} is the entry. A query or a change of rows stays one statement, and
 * goes through one {@link io.lightraft.jdbc.text.Pass}, for which {@code DataStatement} has this dialect's rules:
 *
 * <ol>
 *   <li>{@code Binding} parses it, and has its names and types. By those, {@code NameChecks}, {@code TypeChecks} and
 *       {@code GroupingChecks} refuse what PostgreSQL refuses.
 *   <li>{@code ImplicitCasts} and the table of {@code Signatures} tell {@code SentValues} what each value will become.
 *   <li>From that, the pass plans the forms of columns, as it does for {@code types=declared}.
 *   <li>One walk prints those, and what {@code Expressions} and {@code Clauses} write.
 * </ol>
 *
 * <p>A rule that replaces an expression must therefore say so in step 2, if SQLite would read the original as a constant,
 * a column's value, a date or a decimal, and not its replacement, or the reverse.
 *
 * <p>Anything else is interpreted by {@code Statements}, which reads the schema and runs SQLite's statements under the write
 * lock. The driver keeps no state for this: sequences are tables, enums are views,
 * and the rest is in the definitions of the tables, so that it is replicated, backed up and rolled back with them.
 *
 * <p>Tables are altered here also without the option, through {@link io.lightraft.jdbc.postgres.SqliteAlterTable}.
 */
@NullMarked
package io.lightraft.jdbc.postgres;

import org.jspecify.annotations.NullMarked;
