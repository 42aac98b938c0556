/**
 * Applies the rows that a READ COMMITTED transaction has changed on the leader, without running its statements or their
 * triggers again.
 */
@NullMarked
package io.lightraft.sql.rows;

import org.jspecify.annotations.NullMarked;
