/** The log as the core sees it: the stored entries, followed by those that are not stored yet. */
@NullMarked
package io.lightraft.raft.log;

import org.jspecify.annotations.NullMarked;
