/** Checks that what people and tools send to SQLite means the same when it is sent to a cluster. */
@NullMarked
package io.lightraft.compatibility;

import org.jspecify.annotations.NullMarked;
