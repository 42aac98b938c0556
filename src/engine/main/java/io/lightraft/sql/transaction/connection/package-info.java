/**
 * The connections on which transactions run: their pool, the one that writers share ({@code SharedWriter}), and the limit on
 * a statement's work there.
 */
@NullMarked
package io.lightraft.sql.transaction.connection;

import org.jspecify.annotations.NullMarked;
