package io.lightraft.jdbc;

import org.jspecify.annotations.Nullable;

/**
 * The result of one statement: its rows, or how many it changed.
 *
 * @param rows the rows, or null for a statement without a result
 * @param changedRows how many rows it changed
 * @param insertedRowid the rowid of the last row that an INSERT added, or null for other statements
 */
record Outcome(
        @Nullable Rows rows, long changedRows, @Nullable Long insertedRowid) {}
