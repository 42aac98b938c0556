/** JDBC metadata about the database, a result or a statement. The schema is read with ordinary queries. */
@NullMarked
package io.lightraft.jdbc.metadata;

import org.jspecify.annotations.NullMarked;
