/**
 * The interface between a replica and the rest: {@link io.lightraft.node.api.state.StateMachine} and {@link
 * io.lightraft.node.api.state.StateFile} are what a replica needs of the database, {@link
 * io.lightraft.node.api.Replicator} is what it offers to sessions. The other types are arguments and results of these.
 */
@NullMarked
package io.lightraft.node.api;

import org.jspecify.annotations.NullMarked;
