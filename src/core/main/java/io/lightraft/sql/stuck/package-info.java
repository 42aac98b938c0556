/** Runs the queries that SQLite may not be able to interrupt, and closes their connections in the background. */
@NullMarked
package io.lightraft.sql.stuck;

import org.jspecify.annotations.NullMarked;
