/**
 * The consensus core: messages and ticks in, effects out. No clock, thread, randomness, logger or I/O.
 *
 * <pre>{@code
 *   peers, clock --> Raft.step, tick, propose --> Raft.ready --> peers
 *                          ^                          |
 *                          |                          +--> storage worker: write, fsync
 *                          |                          +--> apply worker: committed entries
 *                          +-------- "it is done" --------+
 * }</pre>
 *
 * <p>Read it in this order, with the Raft paper at hand (and Ongaro's thesis for what the paper leaves out):
 *
 * <ol>
 * <li>{@link io.lightraft.raft.Raft}, where to begin, then {@link io.lightraft.raft.api.Ready}: what a node has to do after
 *     each turn.
 * <li>{@link io.lightraft.raft.api.Message}: all that servers send each other. {@link
 *     io.lightraft.raft.api.RaftConfig}: the optional features, and what production runs.
 * <li>{@code MessageDispatcher} compares the term of each message with this server's, then calls the role (§5.1).
 * <li>{@link io.lightraft.raft.role.ServerState}: the state of figure 2 and the transitions between the roles. Then
 *     {@code Elections} and {@code Candidate} (§5.2; PreVote: thesis §9.6).
 * <li>{@link io.lightraft.raft.log.RaftLog}, with {@code UnstableLog}: what is stored, what is on its way to the disk,
 *     what is committed, what is applied.
 * <li>{@code Follower}, then {@code Leader} with {@code LogReplication} and {@code raft.tracker}: what is sent to each
 *     peer, and how a rejection finds the place where two logs diverge (§5.3).
 * <li>{@code Leader.maybeCommit} with {@code raft.quorum}: a leader counts replicas only for entries of its own term
 *     (§5.4.2).
 * <li>{@code raft.confchange}, {@code Membership}: joint configurations (§6). {@code ReadIndexRounds}: reads without a
 *     log entry (thesis §6.4).
 * </ol>
 *
 * <p>Decisions:
 *
 * <ul>
 * <li><b>Messages are records of a sealed interface</b>, one for each RPC of the paper and its response, instead of one
 *     struct with all fields, as in etcd.
 * <li><b>The core reads its storage from memory only.</b> The log's own thread loads entries that fell out of the
 *     cache, and the core asks again. So the loop never waits for a disk, and a follower that lags far behind does not
 *     slow the others down.
 * </ul>
 */
@NullMarked
package io.lightraft.raft;

import org.jspecify.annotations.NullMarked;
