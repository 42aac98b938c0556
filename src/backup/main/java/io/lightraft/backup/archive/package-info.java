/**
 * The files of a backup, and how they are read.
 *
 * <pre>
 *   20261222T182900Z-5f0c9a1e/                     a history of a cluster
 *     log/FIRST-LAST-CLOCKS-DIGEST                 a piece of the log, with its entries unchanged; the name ends in
 *                                                  -load if it loads a database or raises the rules
 *     copies/INDEX-CLOCK-HASH                      the database as of an entry, with Lightraft's own tables; the name
 *                                                  ends in -link if it refers to the history that was restored
 *     cluster/HASH                                 an empty file, named after the cluster
 *     proofs/INDEX-TIME                            a trial restore up to that copy gave the same content
 *   20261223T070000Z-0badcafe_20261222T182900Z-5f0c9a1e_1234/
 *                                                  continues the first folder after entry 1234
 * </pre>
 *
 * <p>The database as of an index is the newest copy before that index, plus the entries after the copy. An entry's
 * digest depends on all earlier entries, no matter where pieces are cut. So two histories that have diverged, for
 * example after a disk was rolled back, are never mistaken for one.
 *
 * <p><b>No two clusters write to the same folder</b>, even if one runs on a copy of the other's disks. A leader stays
 * in a folder only if the previous leader has reported that folder to this process. Otherwise it starts a new folder,
 * which continues from the last saved entry if its own log has that entry too. If not, the new folder starts with a
 * copy of the database. A {@link io.lightraft.backup.archive.Branch} is a folder together with all that led up to it.
 */
@NullMarked
package io.lightraft.backup.archive;

import org.jspecify.annotations.NullMarked;
