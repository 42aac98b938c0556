package io.lightraft.server.tcp;

/**
 * The limits of the nc port.
 *
 * @param maxStatementBytes the longest statement, including its comments; a client that sends more gets an error, and
 *     its session ends
 * @param maxSessions the most sessions at once; further clients are refused with an error
 * @param writeTimeoutMillis a session ends when its client reads nothing for this long
 * @param statementTimeoutMillis the timeout of each statement
 */
public record QueryListenerOptions(
        int maxStatementBytes, int maxSessions, long writeTimeoutMillis, long statementTimeoutMillis) {}
