package io.lightraft.jdbc.transaction;

import io.lightraft.jdbc.syntax.SqlScanner;

/** What follows BEGIN, which decides when a transaction takes the write lock. */
public enum BeginMode {
    /** Never. */
    READONLY("READONLY"),
    /** At its first write. */
    DEFERRED("DEFERRED"),
    /** At once. */
    IMMEDIATE("IMMEDIATE"),
    /** Only for {@code FOR UPDATE}, or for work that is expensive to repeat. */
    CONCURRENT("CONCURRENT"),
    /** Only for work that can't be repeated. It locks rows instead, for as long as the driver renews its lease. */
    READ_COMMITTED("ISOLATION LEVEL READ COMMITTED WITH LEASE");

    public final String sql;

    BeginMode(String words) {
        sql = "BEGIN " + words;
    }

    /** Returns the mode of a BEGIN that the program wrote itself. */
    static BeginMode of(String begin) {
        SqlScanner scanner = new SqlScanner(begin);
        scanner.next(); // BEGIN
        String word = scanner.next() ? scanner.word() : "";
        return switch (word) {
            case "IMMEDIATE", "EXCLUSIVE" -> IMMEDIATE;
            case "CONCURRENT" -> CONCURRENT;
            case "READONLY" -> READONLY;
            case "ISOLATION" -> READ_COMMITTED;
            default -> DEFERRED;
        };
    }
}
