/**
 * Hrana over HTTP, the protocol of libSQL, sqld and Turso. Its clients exist for many languages, and it has interactive
 * transactions, batches with conditions, and results of any length. Begin with {@link
 * io.lightraft.server.hrana.StreamHandler}, then {@link io.lightraft.server.hrana.BatchRun}.
 *
 * <ul>
 * <li><b>A batch has many steps, but is usually one write.</b> Clients send a transaction as BEGIN, statements that
 *     each depend on the success of the one before, and COMMIT. The engine runs steps that are chained like this
 *     as one log entry, or on one snapshot.
 * <li><b>"Not done" and "unknown" are never mixed up.</b> {@code SQLITE_BUSY} means that nothing was done, so programs
 *     can retry; {@code OUTCOME_UNKNOWN} means that they have to check first.
 * <li><b>A stream costs nothing while it has no transaction</b>, so it may stay idle for an hour. Pooled connections
 *     rely on that. Its transaction has the same limits as all transactions.
 * <li><b>A stream stays on its node</b>, and its baton begins with that node's index. Other nodes forward its requests,
 *     as a load balancer may send the next one anywhere. Between transactions, Lightraft's driver can take the session
 *     to the leader: see {@link io.lightraft.server.hrana.PortableBaton}.
 * <li><b>Foreign keys are enforced</b> on a new stream, whatever the cluster's default is, as clients expect that from
 *     libSQL's server. Their migrations end with {@code PRAGMA foreign_keys=on}. Until the client turns them on itself,
 *     DROP TABLE leaves the rows of other tables alone.
 * <li><b>Lightraft's driver switches to binary frames</b> where it can: {@link
 *       io.lightraft.server.hrana.FrameSession} runs the same streams, each tied to its connection instead of a baton.
 *   <li><b>A long result is sent while it is being read.</b> If it fails halfway, the connection is cut: except on a
 *     cursor, the protocol has no other way to report that.
 * </ul>
 */
@NullMarked
package io.lightraft.server.hrana;

import org.jspecify.annotations.NullMarked;
