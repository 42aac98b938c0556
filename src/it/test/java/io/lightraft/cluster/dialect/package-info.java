/** Tests of nc, the shell and the console's endpoint in a database for PostgreSQL. */
@NullMarked
package io.lightraft.cluster.dialect;

import org.jspecify.annotations.NullMarked;
