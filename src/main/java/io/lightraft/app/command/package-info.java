/** Parses the arguments that follow the name of a command. */
@NullMarked
package io.lightraft.app.command;

import org.jspecify.annotations.NullMarked;
