/**
 * The command {@code sql}: the shell of {@code server.shell}, run on the client.
 *
 * <pre>
 *   SqlCommand ─► Interactive, or a script ─► QueryShell ─┬─► RemoteBackend ─► RemoteSession ─► the driver's client
 *                                                         │   after a failure   session state
 *                                                         └─► ClientShell     the commands that use files
 * </pre>
 */
@NullMarked
package io.lightraft.cli.shell;

import org.jspecify.annotations.NullMarked;
