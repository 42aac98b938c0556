/**
 * Limits the time and memory of clients' statements while they run, and notices those that SQLite can't interrupt.
 * Start reading at {@link io.lightraft.sql.watchdog.Watchdog}. Log entries are not watched here: their limits must give
 * the same result on every node.
 */
@NullMarked
package io.lightraft.sql.watchdog;

import org.jspecify.annotations.NullMarked;
