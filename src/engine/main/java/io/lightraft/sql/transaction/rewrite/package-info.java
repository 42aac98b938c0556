/**
 * Plans the statements of transactions. A write is replayed on later states, where it must touch the same
 * rows, so its search is split off and it is given its rowids. A query with FOR UPDATE is made to return the rowids to
 * lock. Nothing here runs a client's statement. Start reading at {@link
 * io.lightraft.sql.transaction.rewrite.WritePlan} and {@link io.lightraft.sql.transaction.rewrite.QueryPlan}.
 */
@NullMarked
package io.lightraft.sql.transaction.rewrite;

import org.jspecify.annotations.NullMarked;
