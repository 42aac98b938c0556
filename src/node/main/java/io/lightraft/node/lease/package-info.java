/**
 * Read leases: a node that holds one knows a read point without asking another node. The classes here are given the
 * time, and belong to the raft loop. Begin with {@link io.lightraft.node.lease.ReadLeases}.
 *
 * <pre>
 *   follower                     leader                       other voters
 *                                  ├── Stamp ──────────────────► raise their timers to the wait
 *                                  ◄── StampAnswer ────────────┘
 *                                  a majority has answered: a lease, from when the stamp was sent
 *      ├── LeaseRequest ───────────►
 *      ◄── LeaseAnswer ────────────┤ what is left of the leader's lease, and its last index
 *      a lease, from when it asked
 *      ◄── AppendEntries ──────────┤
 *      ├── Receipt ────────────────► may commit, once a majority has stored the entry
 * </pre>
 *
 * A read under a lease is linearizable because no entry after the holder's read point commits until the lease has run
 * out:
 *
 * <ul>
 *   <li><b>Not in the same term.</b> The leader's read point is its commit index. A follower's is the last entry that it
 *       has heard of, and the leader commits no other ({@code LeaseHolders}).
 *   <li><b>Not in a later term.</b> Every lease ends with that of a stamp which a majority has answered. One of that
 *       majority votes for the next leader and reports its timer, for which that leader waits ({@code LeaseTimer}).
 * </ul>
 *
 * <p>Decisions:
 *
 * <ul>
 *   <li><b>Leases only run out.</b> Nobody returns one or skips a wait, because each such message would have to be
 *       safe when it comes late. A planned handover, stop or removal stops renewing, and waits.
 *   <li><b>Only durations travel.</b> Clocks need not agree; they must run at the right speed within 10 %. Ticks are not
 *       used, because a paused process misses them.
 *   <li><b>Elections don't change.</b> A new leader is elected as early as before, and only its first commit waits.
 * </ul>
 */
@NullMarked
package io.lightraft.node.lease;

import org.jspecify.annotations.NullMarked;
