/** The calls below {@code /admin}, by which operators manage a cluster over HTTP. */
@NullMarked
package io.lightraft.server.admin;

import org.jspecify.annotations.NullMarked;
