/**
 * Membership changes: their data, their encoding, and how a configuration follows from the one before (Raft §6).
 *
 * <p>A change of one voter takes effect when it is applied. A larger one goes through a joint configuration, in which
 * elections and commits need a majority of each half. Here voter 3 becomes a learner and 4 and 5 are added:
 *
 * <pre>{@code
 *   C_old        (1 2 3)
 *                   |  entry [4 5 as voters, 3 as learner] is applied
 *   C_old,new    (1 2 4 5)&&(1 2 3)  learnersNext=(3)     3 still votes in the outgoing half
 *                   |  an empty change is applied, which the leader proposes automatically (autoLeave)
 *   C_new        (1 2 4 5)  learners=(3)
 * }</pre>
 */
@NullMarked
package io.lightraft.raft.confchange;

import org.jspecify.annotations.NullMarked;
