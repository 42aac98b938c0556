/**
 * What the leader keeps of a transaction ({@code TransactionRecord}), and how it runs that again on a later state ({@code
 * Replayer}). {@code Steps} knows which earlier writes a statement needs, and {@code ReplayBudget} what they cost.
 */
@NullMarked
package io.lightraft.sql.transaction.replay;

import org.jspecify.annotations.NullMarked;
