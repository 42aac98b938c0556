/**
 * What a statement would do to a given schema, found without running it: the tables that it reads and writes, and what
 * it may cost. The tables come from the program that SQLite compiles, so they include those behind views, triggers and
 * foreign keys. Whatever that program doesn't show counts as using every table.
 */
@NullMarked
package io.lightraft.sql.analysis;

import org.jspecify.annotations.NullMarked;
