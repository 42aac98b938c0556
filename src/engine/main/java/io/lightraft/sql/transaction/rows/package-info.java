/**
 * Finds out which rows a write has changed, and so has to lock ({@code WriteLocks}). {@code RowHashes} notices if a locked
 * row is changed all the same.
 */
@NullMarked
package io.lightraft.sql.transaction.rows;

import org.jspecify.annotations.NullMarked;
