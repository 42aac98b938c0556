/**
 * SQL on a replica: sessions, reads, writes and transactions, for the servers that users connect to.
 *
 * <pre>
 *   text ─► ParsedStatement ─┬─► StatementQueue ─┬─► Database ───────────┬─► Writes ─► the log
 *           parsed once      │   of a session    │   StatementPlan says  ├─► Reads ─► this node's file
 *                            └─► ParsedRequest ──┘   what goes together  └─► SessionTransactions ─► the leader
 * </pre>
 *
 * <ul>
 * <li><b>VACUUM is accepted and does nothing.</b> It appears in dumps and migrations, but nothing relies on it,
 *     as it leaves the content unchanged. To shrink a file, make an admin call to its node: that changes one file, not
 *     the data.
 * </ul>
 */
@NullMarked
package io.lightraft.sql;

import org.jspecify.annotations.NullMarked;
