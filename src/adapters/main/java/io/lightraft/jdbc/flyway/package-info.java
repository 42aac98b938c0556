/** Lets Flyway connect with Lightraft's URL. Only Flyway loads this package, through {@code META-INF/services}. */
@NullMarked
package io.lightraft.jdbc.flyway;

import org.jspecify.annotations.NullMarked;
