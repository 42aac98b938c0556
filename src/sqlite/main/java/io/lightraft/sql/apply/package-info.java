/**
 * Applies the log to the database file, and copies, compares and replaces that file. Owned by the apply worker, except
 * for copies and reads.
 *
 * <p>Begin with {@link io.lightraft.sql.apply.BatchApplier}, which takes committed entries. {@code EntryRunner} runs
 * one entry, and {@code CommandExecutor} runs its statements.
 *
 * <ul>
 * <li><b>Caches and shortcuts never show in a result.</b> Nodes differ in what they have cached. So an attempt in which
 *     a shortcut may have mattered is rolled back, and the entry runs again as on a connection that was just opened.
 * <li><b>Every written row is checked for the largest rowid.</b> Once a table has it, SQLite picks rowids at random,
 *     which no other node can repeat. Looking into the tables afterwards would be faster for bulk writes, but misses a
 *     row that the same statement removed again.
 * <li><b>The schema is reread after every change to it.</b> The planner uses what the connection knows about the
 *     tables, and a connection that saw a change knows different things than one opened later. So a restarted node
 *     would join tables in another order, and an {@code INSERT … SELECT} without ORDER BY would number its rows
 *     differently.
 * <li><b>changes() in a write continues from its session</b>, like last_insert_rowid() and as in plain SQLite: people
 *     write {@code UPDATE …} on one line and {@code INSERT INTO log VALUES(changes())} on the next.
 * <li><b>An entry that can't be applied is skipped only on an operator's command, or once all members have given it
 *     up.</b> The skip is recorded in each node's database and folded into the running hash, so a node that skips an
 *     entry that others apply is found to differ.
 * </ul>
 */
@NullMarked
package io.lightraft.sql.apply;

import org.jspecify.annotations.NullMarked;
