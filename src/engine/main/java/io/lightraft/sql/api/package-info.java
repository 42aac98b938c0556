/** The types that go into and come out of a session: options, rows, failures. */
@NullMarked
package io.lightraft.sql.api;

import org.jspecify.annotations.NullMarked;
