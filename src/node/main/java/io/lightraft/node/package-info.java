/**
 * One running replica: its core, the threads around it, and what is stored and applied.
 *
 * <p>{@link io.lightraft.node.Replica} starts three threads. The raft loop ({@code EventLoop}) owns {@code
 * ReplicaCore}, which joins the consensus core with the parts in the subpackages: proposals, reads, snapshots,
 * membership, health. Through {@code Effects} it hands work to the storage worker, which writes the log, and to the
 * apply worker, which gives committed entries to the state machine. There are no locks: each object belongs to one of
 * the three threads, and they send each other messages. Begin with {@code ReplicaCore.turn}.
 */
@NullMarked
package io.lightraft.node;

import org.jspecify.annotations.NullMarked;
