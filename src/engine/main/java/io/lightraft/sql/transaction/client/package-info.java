/** The session's end of a transaction: it sends the statements to the leader, and finds out the outcome of a COMMIT. */
@NullMarked
package io.lightraft.sql.transaction.client;

import org.jspecify.annotations.NullMarked;
