/** The server's command line: starting nodes here, and the other commands in the packages below. */
@NullMarked
package io.lightraft.cli;

import org.jspecify.annotations.NullMarked;
