/**
 * Backs up whole databases, as a SQLite file or as SQL text, and loads them into the cluster. Begin with {@link
 * io.lightraft.backup.dump.Backups} and {@link io.lightraft.backup.dump.Loads}.
 *
 * <ul>
 * <li><b>Every backup is read from a copy</b>, taken as of one log entry. Writes continue meanwhile, and a slow client
 *     keeps no snapshot of the database open.
 * <li><b>The node that receives a load turns it into a SQLite file</b>, so no other node has to run a dump, and errors
 *     in the dump do no harm. The file goes through the log in parts. The entry after the last part makes every node
 *     replace its database with it ({@code sql.state.LoadedDatabase}).
 * <li><b>The user's source or target file may be in use</b>, so {@code load} and {@code backup} read and write it
 *     through SQLite ({@code DatabaseSnapshot}, {@code BackupFile}), as sqlite3's {@code .backup} does.
 * <li><b>No loaded file can stop a node later.</b> Before a file goes into the log, {@code ForeignDatabase} opens it as
 *     a node would, repairs what it can, and reports problems that only make a table unusable.
 * </ul>
 */
@NullMarked
package io.lightraft.backup.dump;

import org.jspecify.annotations.NullMarked;
