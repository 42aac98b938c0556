/**
 * What the leader keeps of a transaction ({@code TransactionRecord}, with its {@code RecordState} and {@code WriteSet}), and how it puts those rows back, or runs those
 * statements again, on a later state ({@code Replayer}). {@code Steps} knows which earlier writes a statement needs, and
 * {@code ReplayBudget} what they cost.
 */
@NullMarked
package io.lightraft.sql.transaction.replay;

import org.jspecify.annotations.NullMarked;
