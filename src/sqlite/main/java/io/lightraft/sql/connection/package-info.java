/**
 * Connections to the database file: how they are opened, configured and read.
 *
 * <ul>
 * <li><b>The apply worker never waits for a user</b> ({@code WriteGate}). If a transaction holds SQLite's lock when
 *     an entry must be applied, it is interrupted and rolled back within a moment.
 * </ul>
 */
@NullMarked
package io.lightraft.sql.connection;

import org.jspecify.annotations.NullMarked;
