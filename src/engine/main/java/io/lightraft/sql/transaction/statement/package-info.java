/**
 * The first run of a transaction's statement, at every isolation level. Start reading at {@link
 * io.lightraft.sql.transaction.statement.Attempt}. With row locks, a statement runs on what is committed and the
 * transaction's own writes, and then locks the rows that it has touched. If one is taken it is undone, and runs again later.
 *
 * <ul>
 * <li><b>Rows are locked while nothing can be applied</b>: on the shared writer, or with the write lock. A COMMIT
 *     releases its locks once it is applied. So whoever gets a lock has seen the last holder's writes.
 * <li><b>A write is recorded in a form that touches the same rows on any later state.</b> One that has no such form is
 *     recorded as it was written, and guards its tables, so that no later state differs in them. If the
 *     transaction has to wait, the write is recorded with the rows that it has left instead.
 * <li><b>Locks only spare transactions a failed replay.</b> Clients of other modes ignore them, and a guard gives way in
 *     a deadlock. So a row is hashed when it is locked, and compared at COMMIT. A query is repeated instead if it has
 *     locked a table, or has read rows that a replay could write differently.
 * <li><b>Two writes whose locks are compatible give the same in either order</b>, as they could have come from two
 *     transactions. So most statements need no replay of the earlier ones.
 * </ul>
 */
@NullMarked
package io.lightraft.sql.transaction.statement;

import org.jspecify.annotations.NullMarked;
