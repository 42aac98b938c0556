/**
 * Interactive transactions. Each runs on the leader, and is rolled back there in the end. Its changed rows, or its
 * statements, then go through the log as one command. Start reading at {@link
 * io.lightraft.sql.transaction.client.ClientTransaction}, on the session's node, and {@link
 * io.lightraft.sql.transaction.leader.TransactionState}, on the leader.
 *
 * <pre>
 * request ─► StatementLoop ─► ExecutionPolicy ─┬─► a reader: what is committed
 *                 ▲                            ├─► SharedWriter: one turn, after a replay ─┬─► Attempt
 *                 │                            └─► write lock: its own connection ─────────┘      │
 *                 └──────────── LockWaits ◄── LockTable: a row is taken ◄─────────────────────────┤
 * COMMIT ──► GroupCommit, or its write lock ─► log ◄────────────────────── TransactionRecord ◄────┘
 * </pre>
 *
 * <p>Take {@code UPDATE account SET money = 0 WHERE owner = ?} under READ COMMITTED. The policy sends it to the shared
 * writer. Its {@code Attempt} puts back those earlier rows that it depends on, runs it as it is written, and captures the
 * rows that it changes. It then asks for their locks. If one is taken, the write is undone, and the loop waits without the
 * writer and attempts it again. Otherwise the rows are recorded. A serializable transaction takes no row locks, and records
 * its statements instead, reads too.
 *
 * <ul>
 * <li><b>Every node checks what it applies.</b> It compares the old rows with those that the leader found. A difference is
 *     a conflict if a write without locks came between ({@code LocklessWrites}), and otherwise raises an alarm. Statements
 *     run again with the clocks and seeds of their first run, and are kept only if they start after the same entry and give
 *     the same digest of results. So a bug in the locking can't make nodes differ, and doesn't go unnoticed.
 * <li><b>A serializable transaction can be moved to a later state</b> by replaying it there, reads included. If every
 *     answer is the same, it is equivalent to one that ran entirely there ({@code Replayer}). That is the whole argument
 *     for serializability, of a deferred transaction with a stale snapshot as of a concurrent one. Reads are checked on
 *     the leader only and never logged, as other nodes may have another build of SQLite.
 * <li><b>Concurrent transactions are committed in groups.</b> The members are ordinary entries, so keys, fates and
 *     skipped entries need nothing new. A write set fits any state. A member that was replayed is based on the one before
 *     it, and fails if that is not applied as it was checked.
 * <li><b>A transaction ends with the term of its first write</b>, whether it holds the lock or not. Otherwise a
 *     re-elected leader could commit what its client was told had failed.
 * <li><b>The leader appends the COMMIT itself</b>, in a turn of its loop in which the lock is still held. If its
 *     answer is lost, the session's node finds the transaction's id in its own state, in a table of short-lived keys.
 * <li><b>"Rolled back" is reported only with proof.</b> Either the leader has not appended the transaction, or the
 *     state has every entry that could hold it, doesn't have it, and would still remember it ({@code
 *     TransactionFates}). Without proof the result is "outcome unknown", at the deadline. A client that has lost its
 *     session can ask any node, by the key of its COMMIT ({@code TransactionClient.settle}). That question goes
 *     through the log, and takes the place of a COMMIT that has not arrived.
 * <li><b>Other writes wait until a COMMIT is applied on the leader</b>, although its holder is done with the write lock
 *     once the entry is appended. A write that times out meanwhile is not in the log, so it can be told that nothing
 *     was done.
 * <li><b>A heavy write runs as a transaction.</b> As a log entry it would hold up every node until it is done, and
 *     could not be cancelled. So a write that exceeds {@code steps} changes nothing, and runs again on the leader,
 *     where it can still be cancelled.
 * <li><b>Statements travel beside the Raft streams</b>, each with a number, so that a resent one is not run again. They
 *     may have to wait for other users, so each has a connection and a thread to itself.
 * </ul>
 */
@NullMarked
package io.lightraft.sql.transaction;

import org.jspecify.annotations.NullMarked;
