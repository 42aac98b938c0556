/** How a snapshot gets from a leader to a follower: a series of requests, each with a part of the file. */
@NullMarked
package io.lightraft.node.transport.snapshot;

import org.jspecify.annotations.NullMarked;
