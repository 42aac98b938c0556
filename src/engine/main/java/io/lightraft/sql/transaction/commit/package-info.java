/** Commits concurrent transactions in groups, each checked on top of those before it. */
@NullMarked
package io.lightraft.sql.transaction.commit;

import org.jspecify.annotations.NullMarked;
