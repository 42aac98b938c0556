/** Tests of the driver's Hrana client that need no node. */
@NullMarked
package io.lightraft.jdbc.hrana;

import org.jspecify.annotations.NullMarked;
