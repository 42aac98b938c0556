/** The way to a node, without a node. */
@NullMarked
package io.lightraft.jdbc.hrana;

import org.jspecify.annotations.NullMarked;
