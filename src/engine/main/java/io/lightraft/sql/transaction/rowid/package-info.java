/**
 * Generated keys in concurrent transactions. Two of them that insert into one table would both get {@code max(rowid) +
 * 1}, and one would have to be retried. So the leader reserves rowids, like a sequence ({@link
 * io.lightraft.sql.transaction.rowid.RowidReservations}), and {@code GeneratedRowids} writes them into the INSERT that is
 * recorded. {@code TriggerRowids} does the same for the rows of triggers, where that is needed.
 */
@NullMarked
package io.lightraft.sql.transaction.rowid;

import org.jspecify.annotations.NullMarked;
