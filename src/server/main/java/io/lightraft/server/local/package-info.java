/**
 * Connects the JDBC driver to the node in this process: passes the driver's requests to Hrana streams, without HTTP or JSON.
 * The starter uses it for its application, and the node itself for nc and the console.
 */
@NullMarked
package io.lightraft.server.local;

import org.jspecify.annotations.NullMarked;
