/** Analyzes the text of statements, without using SQLite. */
@NullMarked
package io.lightraft.sql.text;

import org.jspecify.annotations.NullMarked;
