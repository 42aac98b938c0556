/**
 * Imports CSV, JSON and the tables of SQLite files into the live database. Begin with {@link
 * io.lightraft.load.imports.Importer}.
 *
 * <ul>
 * <li><b>Only the node that receives a file parses it.</b> It writes the rows to a {@code RowFile}, and plans the
 *     statements that insert them. Both go through the log as one command, which {@code sql.apply.ImportRunner} applies
 *     in one transaction. So the rules of detection can change without a new version of the log's rules.
 * <li><b>Nothing is guessed silently.</b> What is ambiguous is refused, naming the option that settles it. What is
 *     likely but not certain gets a note.
 * <li><b>Each column is decided by itself.</b> A {@code RowSource} delivers the values as they are written. A {@code
 *     ColumnProfile} gathers what those of one column prove, and {@code ColumnTypes} decides from that and from the
 *     declared type.
 * </ul>
 */
@NullMarked
package io.lightraft.load.imports;

import org.jspecify.annotations.NullMarked;
