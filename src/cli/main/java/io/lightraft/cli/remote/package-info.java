/** Commands that ask a running node for something over its http port: {@code backup} and {@code load}. */
@NullMarked
package io.lightraft.cli.remote;

import org.jspecify.annotations.NullMarked;
