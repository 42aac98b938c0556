/**
 * Implements {@code compatibility=postgresql-15}: a statement has the effect that it has in PostgreSQL, or fails.
 *
 * <p>{@link io.lightraft.jdbc.postgres.Compatibility} is the entry. A query or a change of rows stays one statement, and
 * goes through one {@link io.lightraft.jdbc.text.Pass}, for which {@code DataStatement} has this dialect's rules:
 *
 * <ol>
 *   <li>{@code Binding} parses it, and has its names and types. By those, {@code NameChecks}, {@code TypeChecks},
 *       {@code Aggregates} and {@code GroupingChecks} refuse what PostgreSQL refuses.
 *   <li>{@code Expressions}, the table of {@code Signatures} and {@code ImplicitCasts} make a {@link
 *       io.lightraft.jdbc.text.Term} of each cast, call and arithmetic operation. For a change of type, {@code Casts}
 *       gives a {@code Coercion}. These rules see an {@code Operand}: a type, and maybe a constant.
 *   <li>On those terms the pass plans the forms of columns, as it does for {@code types=declared}.
 *   <li>One walk prints them. Only then does an operand have SQL, as a {@code Value}. {@code Clauses}, {@code Ordering}
 *       and {@code Labels} respell the rest, and {@code Ranges} and {@code RowErrors} add their guards.
 * </ol>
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
