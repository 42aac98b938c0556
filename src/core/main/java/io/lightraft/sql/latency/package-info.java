/** Measures how long requests take: a histogram of all writes, and the slow statements by their texts. */
@NullMarked
package io.lightraft.sql.latency;

import org.jspecify.annotations.NullMarked;
