/**
 * Runs a transaction's statements on SQLite, and runs them again. {@code Recorder} writes a {@code Transcript}, {@code
 * Validator} replays it, and {@code ReplayBudget} says how long that is worthwhile.
 */
@NullMarked
package io.lightraft.sql.transaction.replay;

import org.jspecify.annotations.NullMarked;
