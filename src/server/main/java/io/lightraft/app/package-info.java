/**
 * How a process starts and stops. In reading order:
 *
 * <ol>
 * <li>{@code Launcher}, in the server module: reads the command line and {@code lightraft.toml}, checks that ports and
 *     directories can be used ({@code Preflight}), then starts the nodes.
 * <li>{@link io.lightraft.app.Node}: one node, with a Spring context of its own.
 * <li>{@link io.lightraft.app.NodeConfiguration}: the beans in that context.
 * <li>{@code NodeLifecycle}: the order in which the parts start and stop.
 * <li>{@code ManagementConfiguration}: what starts once the node is serving.
 * </ol>
 */
@NullMarked
package io.lightraft.app;

import org.jspecify.annotations.NullMarked;
