/**
 * The statements of READ COMMITTED transactions. Each runs on what is committed and the transaction's own writes, and
 * then locks the rows that it has touched. If one is taken it is undone, and runs again later. Start reading at {@link
 * io.lightraft.sql.transaction.readcommitted.Attempt}.
 *
 * <ul>
 * <li><b>Rows are locked while nothing can be applied</b>: on the shared writer, or with the database lock. A COMMIT
 *     releases its locks once it is applied. So whoever gets a lock has seen the last holder's writes.
 * <li><b>Only writes are recorded</b> ({@code WriteRecord}), in a form that touches the same rows on any later state. A
 *     write that has no such form keeps the database lock, so that there is no later state.
 * <li><b>Clients of other modes don't wait for rows.</b> So a row is hashed when it is locked, and compared at COMMIT.
 *     Under a table lock, the query that read the rows is repeated instead.
 * <li><b>Two writes whose locks are compatible give the same in either order</b>, as they could have come from two
 *     transactions. So most statements need no replay of the earlier ones.
 * </ul>
 */
@NullMarked
package io.lightraft.sql.transaction.readcommitted;

import org.jspecify.annotations.NullMarked;
