/**
 * The path of a command from the node that receives it to the state machines of all nodes. Owned by the raft loop.
 *
 * <p>Begin with {@link io.lightraft.node.proposal.ProposalFlow}, which joins the two sides. {@code ProposalOrigin}
 * tracks a command on the node that received it. {@code ProposalIntake} appends it on the leader, after it has waited
 * in the {@code WriteQueue} if a transaction holds the write lock.
 */
@NullMarked
package io.lightraft.node.proposal;

import org.jspecify.annotations.NullMarked;
