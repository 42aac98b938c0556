/**
 * A node's part in the backup. The leader saves the log to the place ({@link io.lightraft.backup.save.LogSaver}), and
 * asks a follower for a copy of the database when one is due ({@link io.lightraft.backup.save.CopySchedule}, {@link
 * io.lightraft.backup.save.CopyMaker}). Once a second it reports its progress to the other nodes, so that they keep the
 * entries that aren't saved yet. Writes never wait for any of this.
 *
 * <p>The backup needs no election of its own and no lock in the store. Only applied entries are saved, so two nodes
 * that both believe they are the leader write the same data.
 */
@NullMarked
package io.lightraft.backup.save;

import org.jspecify.annotations.NullMarked;
