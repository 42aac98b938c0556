/**
 * Commits concurrent transactions in groups. Write sets are appended as they are; any other member is first replayed on top
 * of those before it.
 */
@NullMarked
package io.lightraft.sql.transaction.commit;

import org.jspecify.annotations.NullMarked;
