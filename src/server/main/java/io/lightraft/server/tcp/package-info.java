/**
 * The port for people with nc. Each connection runs the shell of {@code server.shell} on this node.
 *
 * <pre>
 *   QueryListener ─► QuerySession ─► shell.QueryShell ─┬─► EngineBackend
 *                    a connection                      └─► NodeHost
 * </pre>
 */
@NullMarked
package io.lightraft.server.tcp;

import org.jspecify.annotations.NullMarked;
