/**
 * The connections on which transactions run: their pool, the one that writers share ({@code SharedWriter}), the limit on
 * a statement's work there, and when a snapshot may begin ({@code UnseenWrites}).
 */
@NullMarked
package io.lightraft.sql.transaction.connection;

import org.jspecify.annotations.NullMarked;
