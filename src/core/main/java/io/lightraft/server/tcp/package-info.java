/**
 * The port for people with nc: SQL in, tables out.
 *
 * <pre>
 *   QueryListener ─► QuerySession ─► StatementReader ─► QueryShell ─┬─► sql.StatementQueue
 *                    a connection    splits the input               └─► DotCommands
 *                                                        answers ─► table.TableWriter
 * </pre>
 */
@NullMarked
package io.lightraft.server.tcp;

import org.jspecify.annotations.NullMarked;
