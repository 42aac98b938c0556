/**
 * What a server does as follower, candidate and leader, and the state that it keeps in all of them (Raft, figure 2).
 *
 * <p>{@link io.lightraft.raft.role.ServerState} holds that state and is the only place where the role changes.
 */
@NullMarked
package io.lightraft.raft.role;

import org.jspecify.annotations.NullMarked;
