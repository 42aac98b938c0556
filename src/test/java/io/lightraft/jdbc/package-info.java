/** Tests of the driver against real nodes, and in comparison with xerial's SQLite driver. */
@NullMarked
package io.lightraft.jdbc;

import org.jspecify.annotations.NullMarked;
