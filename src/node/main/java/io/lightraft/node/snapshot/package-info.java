/**
 * Snapshots (Raft §7): how a node makes, sends, receives and installs them, and how far it compacts its log.
 *
 * <pre>
 *   leader     FollowerCatchUp ─► Snapshots ─► file ─► transport
 *   follower   transport ─► SnapshotIntake ─► SnapshotArrivals ─► core ─► SnapshotInstaller
 * </pre>
 *
 * Begin with {@link io.lightraft.node.snapshot.Snapshots} and {@link io.lightraft.node.snapshot.SnapshotInstaller}.
 * {@code FollowerCatchUp} and {@code SnapshotArrivals} are owned by the raft loop, {@code LogCompaction} by the apply
 * worker, {@code SnapshotInstaller} by the storage worker. {@code SnapshotFiles} is the directory on disk.
 *
 * <ul>
 * <li><b>A snapshot is made when a follower needs one</b>, not at intervals: a copy costs as much as the whole database.
 *     Compaction needs no snapshot, as the state is on disk anyway.
 * <li><b>The log keeps what follows a snapshot that is being sent</b>, until the follower has caught up. Otherwise it
 *     would need another snapshot as soon as it has installed the first. {@code LogRetention} limits what this can cost.
 * <li><b>The marker file {@code installing} makes an installation safe against crashes</b>: a start that finds it does the
 *     steps that are missing. All connections to the old database are closed before its file is replaced, as one that
 *     stays open would mix the old write-ahead log with the new file.
 * <li><b>A node refuses to start if only its log or only its database was removed</b> ({@code
 *     StateLogMismatchException}). Its vote is in the log: without it the node could vote twice in a term.
 * <li><b>A lost quorum is recovered by a snapshot</b> ({@code QuorumRecovery}): a copy of the state with the whole log
 *     applied, one member, and a term far above any that the lost nodes can have reached. The recovered data also get a
 *     new lineage. Nodes of different lineages refuse to talk to each other, so a lost node that returns with its old
 *     files can't mix them with the new ones.
 * </ul>
 */
@NullMarked
package io.lightraft.node.snapshot;

import org.jspecify.annotations.NullMarked;
