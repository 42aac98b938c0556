/** The files of the log: segments, the frames in them, and what can be wrong with them. */
@NullMarked
package io.lightraft.node.storage.segment;

import org.jspecify.annotations.NullMarked;
