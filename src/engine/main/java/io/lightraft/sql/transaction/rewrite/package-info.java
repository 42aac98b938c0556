/**
 * Reads the statements of transactions, and rewrites two kinds. A query with FOR UPDATE is made to return the keys to lock
 * ({@link io.lightraft.sql.transaction.rewrite.QueryPlan}), and a serializable INSERT is given its rowid ({@link
 * io.lightraft.sql.transaction.rewrite.Numbering}). Nothing here runs a client's statement.
 */
@NullMarked
package io.lightraft.sql.transaction.rewrite;

import org.jspecify.annotations.NullMarked;
