/**
 * What the driver knows about transactions, without any I/O. {@code Transaction} is the state of one. {@code AutoBeginPolicy}
 * learns from earlier ones when to take the write lock, and {@code DeadlockResolver} lets nested ones continue.
 */
@NullMarked
package io.lightraft.jdbc.transaction;

import org.jspecify.annotations.NullMarked;
