/**
 * Whether a node can do its work: its disk answers and has free space, its state equals that of the others, its clock is
 * right, and it reaches its peers.
 *
 * <p>Begin with {@code HealthRule}, which decides whether a node is ready and who should lead.
 * All classes are owned by
 * the raft loop, except {@code DiskSpace}, {@code DiskSpaceMonitor} and {@code Quarantine}, which are thread-safe.
 *
 * <ul>
 * <li><b>A node finds out by itself that its state is wrong</b> ({@code DivergenceDetector}): all nodes compare hashes of their
 *     state, and one that a majority disagrees with goes into quarantine. The hash of all content covers what SQL can see,
 *     not the bytes of the file, as these may differ between equal nodes. The inner structure of a full-text index, for
 *     example, depends on where batches ended.
 * <li><b>Only the state of a node in quarantine is replaced</b> ({@code Healing}), not its log. A snapshot in Raft's sense
 *     replaces both, and would delete entries that the node has acknowledged.
 * <li><b>A leader that falls behind the others hands over ({@code OwnProgress}); a node whose disk fails stops</b>.
 * <li><b>A leader takes only deletions when less than {@code minFreeBytes} is free</b> ({@code NodeHealth}). So there is still
 *     space for votes, elections and writes that have begun. If the disk fills up completely, a write fails either when a log
 *     segment is allocated, before anything is written to it, or in SQLite, which rolls the whole transaction back. Both are
 *     tried again until there is space, so a full disk never becomes the result of an entry.
 * <li><b>A peer whose port refuses connections is dead</b>, not slow ({@code PeerContacts}). If it was the leader, a follower
 *     campaigns after a few ticks instead of an election timeout. A wrong guess costs an election, never a write.
 * </ul>
 */
@NullMarked
package io.lightraft.node.health;

import org.jspecify.annotations.NullMarked;
