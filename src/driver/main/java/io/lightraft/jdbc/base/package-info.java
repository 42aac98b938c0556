/**
 * The parts of JDBC's interfaces that are the same for every connection to SQLite: methods with a fixed answer, and
 * unsupported methods, whose exceptions say what to do instead.
 */
@NullMarked
package io.lightraft.jdbc.base;

import org.jspecify.annotations.NullMarked;
