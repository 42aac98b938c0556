/**
 * The change feed: for each committed transaction, the rows of watched tables that it changed. It is part of the
 * replicated state, written in the SQLite transaction of its entry, so it is the same on every node. The applier uses
 * only {@link io.lightraft.sql.feed.ChangeRecorder}, and readers only {@link io.lightraft.sql.feed.StoredChanges}.
 *
 * <ul>
 * <li><b>Triggers only report keys.</b> The driver has no pre-update hook, and triggers that write to a table would
 *     miss what REPLACE deletes. So TEMP triggers call a function, which saves each row as it was when first touched.
 *     The end of the transaction compares that with the present row. Savepoints, OR FAIL, upserts, cascades and users'
 *     triggers then need no code.
 * <li><b>Every writing connection has the triggers</b>, also those that record nothing. A trigger changes SQLite's
 *     plan, and with it results such as the rowids of a copy.
 * <li><b>What can't be listed is a reset</b>, never a gap: a rebuilt table, a load, an oversized transaction.
 * </ul>
 */
@NullMarked
package io.lightraft.sql.feed;

import org.jspecify.annotations.NullMarked;
