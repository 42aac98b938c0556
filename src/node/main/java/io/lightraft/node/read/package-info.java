/**
 * Linearizable reads (thesis §6.4): how far a node must have applied before it may answer. Owned by the raft loop.
 *
 * <ul>
 * <li><b>A round accepts the answer to any of its requests.</b> A ReadIndex request that gets no answer is repeated
 *     with a new context. Any answer will do, since all requests were sent after the reads arrived. If only the newest
 *     context counted, a network slower than the retry interval would never complete a read.
 * <li><b>A node is ready when it has reached a read point of its own under the current leader.</b> That proves it has
 *     caught up. Comparing commit indexes would only cover the entries that it has heard of.
 * </ul>
 */
@NullMarked
package io.lightraft.node.read;

import org.jspecify.annotations.NullMarked;
