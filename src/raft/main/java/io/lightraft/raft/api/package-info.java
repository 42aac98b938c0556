/** The data that the core and its node exchange: settings, messages, entries, and what is ready to be done. */
@NullMarked
package io.lightraft.raft.api;

import org.jspecify.annotations.NullMarked;
