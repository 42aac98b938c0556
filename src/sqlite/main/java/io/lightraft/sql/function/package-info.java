/**
 * SQLite's functions, made to return the same result on every node and to stay within the limits of a write.
 *
 * <p>{@code EveryFunctionTests} lists all functions. Most depend only on their arguments, and stay as they are. {@link
 * io.lightraft.sql.function.DeterministicFunctions} replaces those that use the clock, the time zone, the locale or
 * randomness. {@link io.lightraft.sql.function.NodeFunctions} refuses functions that describe the node in writes, and
 * functions that can crash the process everywhere. Replacing the processor's floating-point math would be too slow, so
 * {@link io.lightraft.sql.function.MathFingerprint} lets nodes notice when theirs differs.
 */
@NullMarked
package io.lightraft.sql.function;

import org.jspecify.annotations.NullMarked;
