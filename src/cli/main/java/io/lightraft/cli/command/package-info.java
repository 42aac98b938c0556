/** What all commands share: their base class, the options that select a node, and exit codes. */
@NullMarked
package io.lightraft.cli.command;

import org.jspecify.annotations.NullMarked;
