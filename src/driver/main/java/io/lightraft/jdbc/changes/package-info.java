/**
 * Reads the change feed. Start with {@link io.lightraft.jdbc.changes.Changes}.
 *
 * <p>Everything here is a PRAGMA on an ordinary connection, so it needs no thread, and fails over as other statements
 * do. A reader opens its own connection: it would otherwise keep a pooled one while it waits, and could not read while
 * the program has a transaction open.
 */
@NullMarked
package io.lightraft.jdbc.changes;

import org.jspecify.annotations.NullMarked;
