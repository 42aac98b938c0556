/**
 * Reads SQL text without SQLite, and rewrites what SQLite would reject or misunderstand. {@link io.lightraft.jdbc.text.Pass}
 * is the entry for {@code types=declared}, and for PostgreSQL's rules:
 *
 * <ol>
 *   <li>A dialect's rules turn the program's tree into {@link io.lightraft.jdbc.text.Terms}. {@code types=declared} has
 *       only those of {@code SqliteRules}.
 *   <li>{@code ValueSources} follows each term to the columns, constants and computed values that it passes on.
 *   <li>By their types, {@code StoredValues} and {@code TypedComparisons} plan the forms of columns.
 *   <li>{@link io.lightraft.jdbc.text.Printer} writes the terms and those forms in one walk.
 * </ol>
 *
 * <p>{@link io.lightraft.jdbc.text.Comparisons} follows in every mode, for the parameters that are still sent in another
 * spelling than a column may hold. That is known only when their values have been converted, and must also hold for the
 * comparisons within a rule's SQL. So it parses the text that is about to be sent.
 */
@NullMarked
package io.lightraft.jdbc.text;

import org.jspecify.annotations.NullMarked;
