/** What operators see of transactions: who holds the write lock and why, who waits, and what conflicts. */
@NullMarked
package io.lightraft.sql.transaction.report;

import org.jspecify.annotations.NullMarked;
