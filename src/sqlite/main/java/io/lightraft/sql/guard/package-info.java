/** Workarounds for SQLite: checks that keep a statement from making nodes differ, stall or crash. They cover the largest rowid, the shadow tables of virtual tables, the memory of queries, and functions that are slow on long texts. */
@NullMarked
package io.lightraft.sql.guard;

import org.jspecify.annotations.NullMarked;
