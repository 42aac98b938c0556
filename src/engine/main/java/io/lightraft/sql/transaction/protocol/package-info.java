/** The messages between a session's node and the leader of its transaction, and the lookup of a lost reply's outcome. */
@NullMarked
package io.lightraft.sql.transaction.protocol;

import org.jspecify.annotations.NullMarked;
