/**
 * Backs up whole databases, as a SQLite file or as SQL text. Begin with {@link io.lightraft.backup.dump.Backups}.
 *
 * <ul>
 * <li><b>Every backup is read from a copy</b>, taken as of one log entry. Writes continue meanwhile, and a slow client
 *     keeps no snapshot of the database open.
 * <li><b>The user's source or target file may be in use</b>, so {@code load} and {@code backup} read and write it
 *     through SQLite ({@code DatabaseSnapshot}, {@code BackupFile}), as sqlite3's {@code .backup} does.
 * </ul>
 */
@NullMarked
package io.lightraft.backup.dump;

import org.jspecify.annotations.NullMarked;
