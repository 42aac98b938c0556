/**
 * The JDBC driver of Lightraft: {@link io.lightraft.jdbc.Driver} says how to use it.
 *
 * <p>How a statement travels:
 *
 * <ol>
 * <li>{@code LightraftStatement} holds the SQL. {@code LightraftPreparedStatement} adds the parameters, which the
 *     {@code value} package has converted to SQLite's types. The {@code text} package translates JDBC's escapes, and
 *     rewrites comparisons with decimals and times. {@code GeneratedKeys} may add a RETURNING clause.
 * <li>{@code DriverSession} puts BEGIN before the first statement of a transaction. It refuses statements that would
 *     run outside the transaction that the program believes is open.
 * <li>{@code Sender} sends the statement to a node, and again if the {@code resend} package allows it.
 * <li>The {@code hrana} package writes it to a socket, and reads the answer as it arrives.
 * <li>{@code IncomingRows} reads the rows, and then the state of the transaction. {@code LightraftResultSet} hands the
 *     rows to the program.
 * </ol>
 *
 * <p>The {@code transaction} package chooses how a transaction begins, and resolves deadlocks between nested ones.
 * {@code DeferredCommit} saves a round trip. These two and the search for the leader each have a daemon thread, which
 * ends when idle. The driver needs nothing but the JDK.
 */
@NullMarked
package io.lightraft.jdbc;

import org.jspecify.annotations.NullMarked;
