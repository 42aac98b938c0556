/** The interface between a replica and the database that its entries are applied to. */
@NullMarked
package io.lightraft.node.api.state;

import org.jspecify.annotations.NullMarked;
