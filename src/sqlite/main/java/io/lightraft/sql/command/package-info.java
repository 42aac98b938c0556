/** Commands for the database and their results, and how both are encoded. */
@NullMarked
package io.lightraft.sql.command;

import org.jspecify.annotations.NullMarked;
