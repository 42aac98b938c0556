/**
 * Statistics of statements by their shape. They are kept in memory, and never replicated.
 *
 * <p>A session's node counts each call: it knows how long the client waited, and whoever ran the statement says how much
 * of that was work ({@link io.lightraft.sql.command.TimedResults}). The leader adds the times that it runs a
 * transaction's statement again, to replay or to apply it. The cluster's total is the sum of all these counts.
 */
@NullMarked
package io.lightraft.sql.stats;

import org.jspecify.annotations.NullMarked;
