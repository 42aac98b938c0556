/**
 * Runs a node inside an application's process, and connects the JDBC driver to it. {@link
 * io.lightraft.embedded.EmbeddedNode} is the main class; the rest turns it into a Spring Boot starter.
 */
@NullMarked
package io.lightraft.embedded;

import org.jspecify.annotations.NullMarked;
