/** The server's commands. Starting a node is not one of them: that is {@link io.lightraft.app.Launcher}. */
@NullMarked
package io.lightraft.cli;

import org.jspecify.annotations.NullMarked;
