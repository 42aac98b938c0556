/**
 * What a node keeps on disk for Raft: the log and the hard state, in segment files of the data directory.
 *
 * <pre>
 *   0000000000000007.log   header | frame 41 | frame 42 | frame 43 | seal | zeros
 *   0000000000000008.log   header | frame 44 | frame 45 | zeros
 *   receipt                "frame 45 was on disk", which tells a damaged last frame from a torn one
 *
 *   a frame is a batch, made durable by one fsync: its number, checksums, and hard state, entries or a compaction
 * </pre>
 *
 * <p>Begin with {@link io.lightraft.node.storage.DurableLog}, which writes. {@code LogMemory} answers the core's queries,
 * {@code EntryLoader} reloads entries that are no longer in memory, and {@code LogRecovery} decides at startup what
 * damage means.
 *
 * <ul>
 * <li><b>A commit index alone is not fsynced.</b> It is written with the next batch; losing it costs a round
 *     of messages after a restart, while an fsync for it would double the cost of every write.
 * </ul>
 */
@NullMarked
package io.lightraft.node.storage;

import org.jspecify.annotations.NullMarked;
