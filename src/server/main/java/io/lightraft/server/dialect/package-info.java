/**
 * Gives nc, {@code lightraft sql} and the console the dialect of their database. {@link
 * io.lightraft.server.dialect.SessionDialect} chooses it. PostgreSQL's SQL runs on a JDBC connection ({@link
 * io.lightraft.server.dialect.DriverSql}), so the driver is the only translator.
 */
@NullMarked
package io.lightraft.server.dialect;

import org.jspecify.annotations.NullMarked;
