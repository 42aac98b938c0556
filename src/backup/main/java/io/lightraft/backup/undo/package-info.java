/**
 * Finds a wrong statement in a continuous backup, and writes an SQL script that reverses it. Needs no cluster.
 *
 * <p>{@link io.lightraft.backup.undo.Undo} restores the states before and after the log entry. {@code UndoPlan} compares
 * their schemas, and {@code TableDiff} their rows. The script ({@code UndoScript}) copies the rows that differ into
 * temporary tables, decides which of them can still be reversed ({@code ConflictChecks}), and reverses those. It decides
 * when it runs, because the cluster keeps changing after the script was written. Updated rows are merged with later
 * writes column by column ({@code ColumnMerge}). Indexes and totals follow the reversed rows ({@code DerivedTables}).
 */
@NullMarked
package io.lightraft.backup.undo;

import org.jspecify.annotations.NullMarked;
