/** The id of a node, as a type of its own. Every package but the Raft core may use it. */
@NullMarked
package io.lightraft.id;

import org.jspecify.annotations.NullMarked;
