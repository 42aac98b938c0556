/**
 * Converts between Java's types and SQLite's five storage classes, for parameters and for column values. Knows nothing
 * about connections.
 */
@NullMarked
package io.lightraft.jdbc.value;

import org.jspecify.annotations.NullMarked;
