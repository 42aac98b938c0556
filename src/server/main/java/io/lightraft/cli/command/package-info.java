/** What all commands share: how their arguments are parsed, and their exit codes. */
@NullMarked
package io.lightraft.cli.command;

import org.jspecify.annotations.NullMarked;
