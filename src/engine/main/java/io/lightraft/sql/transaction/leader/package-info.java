/**
 * One transaction on the leader. {@code TransactionState} has its states and the moves between them, and {@code
 * LeaderTransaction} makes these moves. For each statement {@code ExecutionPolicy} decides how it runs, and {@code
 * StatementLoop} carries that out.
 */
@NullMarked
package io.lightraft.sql.transaction.leader;

import org.jspecify.annotations.NullMarked;
