/**
 * Generated keys in concurrent transactions. Two of them that insert into one table would both get {@code max(rowid) +
 * 1}, and one would have to be retried. So the leader reserves rowids, like a sequence ({@link
 * io.lightraft.sql.transaction.rowid.RowidReservations}). With row locks, the hooks of {@code Capture} make SQLite pass
 * those of others. In a serializable transaction, {@code GeneratedRowids} writes one into the INSERT that is recorded.
 */
@NullMarked
package io.lightraft.sql.transaction.rowid;

import org.jspecify.annotations.NullMarked;
