/**
 * The command {@code sql}: the shell of {@code server.shell}, run on the client.
 *
 * <pre>
 *   SqlCommand ─► Interactive, or a script ─► QueryShell ─┬─► RemoteBackend ─► RemoteStream ─► ClusterConnection
 *                                                         │   what is retried   Hrana           login, failover, Ctrl-C
 *                                                         └─► ClientHost      the commands that use files
 * </pre>
 */
@NullMarked
package io.lightraft.cli.shell;

import org.jspecify.annotations.NullMarked;
