/**
 * Applies what only releases before version 10 of the rules wrote. Logs and backups still hold such entries, and each must
 * have the result that it had then, also if that was a failure. No new entry gets here, and only {@code sql.apply} may use
 * this package.
 *
 * <ul>
 * <li>Rules 1 to 3: {@code OlderRowidCheck} and {@code PreviousSqliteFunctions}.
 * <li>Rules 8: {@code RowidPins}, {@code ReachLimits} and {@code SchemaOverlays} run a statement with what the leader recorded
 *     about its triggers. {@code DropNote} completes an entry that a crash has interrupted.
 * <li>Rules 9: {@code AnyOrphanCheck} checks the foreign keys of a write set.
 * <li>Up to rules 9, members could run a SQLite with another {@code AlterDialect}. {@code ConstraintChanges} edits a table's
 *     definition as that one did, with its mistakes.
 * </ul>
 *
 * <p>The fields of such entries are in {@code sql.command}, with their codec. Smaller differences are branches in the state
 * machine, which asks {@link io.lightraft.sql.command.Rules}.
 */
@NullMarked
package io.lightraft.sql.oldentries;

import org.jspecify.annotations.NullMarked;
