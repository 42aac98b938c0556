/**
 * Lightraft's own tables in the database file: the applied index, limits, idempotency keys, members, and parts of long
 * commands. Each is written in the transaction of the entry that it describes.
 *
 * <ul>
 * <li><b>Whatever affects results is replicated state</b>, not a node's configuration. The limits of writes and the
 *     default settings of sessions are columns of {@code _lightraft_state}. The running hash begins with them, so a
 *     node that began with different ones is detected at once.
 * <li><b>Idempotency keys are replicated state</b>, written in the transaction of their entry. The hash of the
 *     request is computed once and travels in the command, so nodes of two releases can't store different hashes.
 * </ul>
 */
@NullMarked
package io.lightraft.sql.table;

import org.jspecify.annotations.NullMarked;
