/**
 * Handles poison entries: log entries that crash the process that applies them, or make it run out of memory. A node
 * alone can't tell whether an entry does so everywhere, and must not skip what another node has applied and
 * acknowledged. So all members agree on what to do, without a leader and without a further entry:
 *
 * <pre>
 *   node 0   crashes while it applies 17   stuck at 17    gives 17 up ─┐
 *   node 1   crashes while it applies 17   stuck at 17    gives 17 up ─┼─► each applies 17 as a write that failed
 *   node 2   runs out of memory at 17      stuck at 17    gives 17 up ─┘
 *
 *   node 2   has applied 17: the others get a copy of its state
 * </pre>
 *
 * <p>Begin with {@link io.lightraft.node.poison.PoisonEntry}, owned by the raft loop; {@code EntryAttempts} belongs to the
 * apply worker. {@code RunawayEntry} stops an entry that neither ends nor fails, so that it can be given up in the same way.
 *
 * <ul>
 * <li><b>To give an entry up is a promise</b>: this node has not applied it, and never will, except by getting a copy
 *     of another node's state. The promise is on disk before anybody hears of it. A node that tried again after a
 *     restart might succeed, and acknowledge what the others skip.
 * <li><b>A node tries twice</b>, as it may have been killed for an unrelated reason. One attempt is enough if all
 *     others are stuck at the same entry.
 * <li><b>After a loss of power a node doesn't know what it had applied</b>, as SQLite syncs its log only now and then. So it
 *     gives up no entry that its Raft log held when the machine was started, nor one from before its disk was emptied.
 *     For those entries an operator has to decide.
 * <li><b>All members are asked, learners included</b>, since each of them answers clients. A removed node is not
 *     asked, so it acknowledges no entry that follows its removal ({@code ProposalFlow}).
 * <li><b>A file records which entry a process was applying when it ended.</b> It is written before each entry, and not
 *     synced, as it only has to outlive the process. This is done for entries that the log held at the start, and for
 *     those of a batch that failed, which are applied one at a time: so it costs ordinary writes nothing, and no
 *     innocent entry is blamed.
 * <li><b>A node that is stuck at an entry votes and stores the log, and may lead if nobody else does</b>: some members
 *     may lack the entry, or not know that it is committed. It takes no writes.
 * </ul>
 */
@NullMarked
package io.lightraft.node.poison;

import org.jspecify.annotations.NullMarked;
