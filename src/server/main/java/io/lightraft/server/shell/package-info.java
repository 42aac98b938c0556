/**
 * The shell that nc and {@code lightraft sql} share: statements and dot commands in, formatted results out. For nc it runs
 * on the node, and for {@code lightraft sql} on the client.
 *
 * <pre>
 *   StatementReader ─► QueryShell ─┬─► ShellBackend    runs SQL: the node's engine, or a connection to a node
 *   splits the input               └─► DotCommands ─► ShellHost    logins, files, prompts
 *                       answers ─► ResultPrinter ─► ShellOutput
 * </pre>
 */
@NullMarked
package io.lightraft.server.shell;

import org.jspecify.annotations.NullMarked;
