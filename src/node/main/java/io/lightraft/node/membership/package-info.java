/**
 * The members of the cluster: who they are, where they can be reached, and how that changes (Raft §6). Owned by the raft
 * loop.
 *
 * <p>Begin with {@link io.lightraft.node.membership.MembershipChanges} for a running cluster, and with {@link
 * io.lightraft.node.membership.ClusterBootstrap} for a node that has no data yet.
 *
 * <ul>
 * <li><b>A cluster begins with a snapshot</b> of index 1 and term 1, which has the nodes of {@code lightraft.toml} as
 *     voters. So a node without data is behind every log, and always gets a snapshot first. The cluster begins once all
 *     of those nodes are reachable and have no data, never after a timeout: a missing node may have the only data.
 * <li><b>A node without data takes no part in Raft</b> until a leader has admitted it ({@code ClusterBootstrap}, {@code
 *     BlankNodeAdmission}). Its disk may have been emptied, and an emptied disk looks like a new one.
 * <li><b>Only the leader changes the members</b> ({@code MembershipChanges}), one change at a time. Other nodes forward an
 *     operator's request to it. The answer comes when the change is applied and no configuration is joint.
 * <li><b>A learner becomes a voter by itself</b> once it has caught up. A voter that still has to fetch everything
 *     would slow down commits.
 * <li><b>No change counts on a node that hasn't caught up</b> ({@code CaughtUpMembers}). Each new voter must have, and
 *     if votes are taken away or a voter moves, a majority of those that remain.
 * <li><b>A demoted voter stays a learner.</b> That is a flag in the replicated state ({@code Member.staysLearner}), as a
 *     later leader would promote it otherwise. An operator can promote it again.
 * <li><b>New members replace old ones in one joint change</b> ({@code MemberReplacement}), after they have caught up.
 * <li><b>Addresses are replicated state</b> (table {@code _lightraft_members}), like the membership itself. A node's
 *     addresses travel in the entry that adds it, and with every snapshot, so a node that knows a member also knows where it
 *     is. The address in {@code lightraft.toml} is tried only if a member doesn't answer at its replicated one.
 * <li><b>A node that missed its removal is told</b> when it asks for a vote ({@code RemovedNodes}).
 * <li><b>A leader that is removed keeps leading until another voter has taken over</b> ({@code
 *     node.LeadershipTransfer}). If it stepped down at once, the others might not know yet that its removal is
 *     committed. They would then still need its vote, and its log might be the longest. It appends nothing after its
 *     removal.
 * </ul>
 */
@NullMarked
package io.lightraft.node.membership;

import org.jspecify.annotations.NullMarked;
