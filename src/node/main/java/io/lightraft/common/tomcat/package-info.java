/** The embedded Tomcat that serves the http and the rpc port, tuned for clients that send one request after another. */
@NullMarked
package io.lightraft.common.tomcat;

import org.jspecify.annotations.NullMarked;
