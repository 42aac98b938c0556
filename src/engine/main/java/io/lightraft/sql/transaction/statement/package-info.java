/**
 * The first run of a transaction's statement, at every isolation level. Start reading at {@link
 * io.lightraft.sql.transaction.statement.Attempt}. With row locks, a statement runs on what is committed and the
 * transaction's own writes, and then locks the rows that it has touched. If one is taken it is undone, and runs again later.
 *
 * <ul>
 * <li><b>Rows are locked while nothing can be applied</b>: on the shared writer, or with the write lock. A COMMIT
 *     releases its locks once it is applied. So whoever gets a lock has seen the last holder's writes.
 * <li><b>A write is recorded as the rows that it has changed</b> ({@code RowWrite}). If those can't be captured, it and
 *     all later writes are recorded as statements, and lock whole tables ({@code StatementWrite}).
 * <li><b>Locks only spare transactions a conflict.</b> Clients of other modes ignore them, and one on a table gives way
 *     in a deadlock. So the log has a hash of each row that was changed or locked, which the nodes compare. A query that
 *     has locked a table is repeated instead.
 * <li><b>Two writes whose locks are compatible give the same in either order</b>, as they could have come from two
 *     transactions. So most statements need no replay of the earlier ones.
 * </ul>
 */
@NullMarked
package io.lightraft.sql.transaction.statement;

import org.jspecify.annotations.NullMarked;
