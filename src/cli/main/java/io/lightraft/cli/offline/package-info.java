/** Commands that work on the data of a node while it doesn't run: {@code recover} and {@code skip}. */
@NullMarked
package io.lightraft.cli.offline;

import org.jspecify.annotations.NullMarked;
