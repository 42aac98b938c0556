/** Knows how tables are keyed, so that the driver returns the right generated keys without asking each time. */
@NullMarked
package io.lightraft.jdbc.keys;

import org.jspecify.annotations.NullMarked;
