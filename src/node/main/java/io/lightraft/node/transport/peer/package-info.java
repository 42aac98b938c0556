/** The other nodes, and the reasons to refuse what they send. */
@NullMarked
package io.lightraft.node.transport.peer;

import org.jspecify.annotations.NullMarked;
