/**
 * Finds out which rows a statement has changed, and so what it has to lock and to log. The driver has no pre-update hook,
 * so the leader's connection gets one from definitions that only it sees ({@code HookSchema}). They report each row before
 * it changes ({@code Capture}). After the statement, that row is compared with the present one ({@code Differences}).
 * Failures, REPLACE, cascades and triggers then need no code.
 *
 * <p>The hooks rely on an order of work that SQLite doesn't document. So they run only on a connection that never commits,
 * and {@code SqliteFactsTests} states each fact.
 */
@NullMarked
package io.lightraft.sql.transaction.capture;

import org.jspecify.annotations.NullMarked;
