/**
 * The locks on rows, unique keys and tables, which exist only in the leader's memory. {@link
 * io.lightraft.sql.transaction.lock.LockTable} decides who gets them, without a thread, a clock or SQLite. {@link
 * io.lightraft.sql.transaction.lock.RowLocks} shares it between threads.
 */
@NullMarked
package io.lightraft.sql.transaction.lock;

import org.jspecify.annotations.NullMarked;
