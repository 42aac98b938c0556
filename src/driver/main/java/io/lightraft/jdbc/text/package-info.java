/**
 * Reads SQL text without SQLite, and rewrites what SQLite would reject or misunderstand. {@link io.lightraft.jdbc.text.Pass}
 * is the entry for {@code types=declared}, and for PostgreSQL's rules.
 */
@NullMarked
package io.lightraft.jdbc.text;

import org.jspecify.annotations.NullMarked;
