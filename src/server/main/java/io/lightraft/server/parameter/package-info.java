/**
 * The parameters in the URLs of the http port. Each route declares its {@link io.lightraft.server.parameter.Parameters},
 * so that a request is understood completely, or refused before anything is done.
 */
@NullMarked
package io.lightraft.server.parameter;

import org.jspecify.annotations.NullMarked;
