/**
 * Loads a whole database into the cluster, from a SQLite file or from SQL text. Begin with {@link
 * io.lightraft.load.Loads}.
 *
 * <ul>
 * <li><b>The node that receives a load turns it into a SQLite file</b>, so no other node has to run a dump, and errors
 *     in the dump do no harm. The file goes through the log in parts. The entry after the last part makes every node
 *     replace its database with it ({@code sql.apply.LoadedDatabase}).
 * <li><b>No loaded file can stop a node later.</b> Before a file goes into the log, {@code ForeignDatabase} opens it as
 *     a node would, repairs what it can, and reports problems that only make a table unusable.
 * </ul>
 */
@NullMarked
package io.lightraft.load;

import org.jspecify.annotations.NullMarked;
