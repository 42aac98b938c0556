/** Reads SQL text without SQLite, and rewrites what SQLite would reject or misunderstand. */
@NullMarked
package io.lightraft.jdbc.text;

import org.jspecify.annotations.NullMarked;
