/**
 * The console: its pages, and the state of all nodes that they show. A browser can ask only the node that served the page,
 * so that one asks the others: begin with {@link io.lightraft.server.console.ClusterView}. The pages are the resources in
 * {@code lightraft/console/}, served by {@link io.lightraft.server.console.ConsolePages}.
 */
@NullMarked
package io.lightraft.server.console;

import org.jspecify.annotations.NullMarked;
