/** What a database's schema contains, read from SQLite once and then shared. */
@NullMarked
package io.lightraft.sql.schema;

import org.jspecify.annotations.NullMarked;
