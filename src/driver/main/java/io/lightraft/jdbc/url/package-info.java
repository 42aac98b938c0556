/** Parses and checks the JDBC URL and the driver's properties. */
@NullMarked
package io.lightraft.jdbc.url;

import org.jspecify.annotations.NullMarked;
