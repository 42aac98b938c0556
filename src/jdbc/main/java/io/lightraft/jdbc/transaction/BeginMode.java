package io.lightraft.jdbc.transaction;

import io.lightraft.jdbc.text.SqlScanner;

/** The word after BEGIN, which decides when a transaction takes the write lock. */
public enum BeginMode {
    /** Never. */
    READONLY,
    /** At its first write. */
    DEFERRED,
    /** At once. */
    IMMEDIATE,
    /** Only for {@code FOR UPDATE}, or for work that is expensive to repeat. */
    CONCURRENT;

    public final String sql = "BEGIN " + name();

    /** Returns the mode of a BEGIN that the program wrote itself. */
    static BeginMode of(String begin) {
        SqlScanner scanner = new SqlScanner(begin);
        scanner.next(); // BEGIN
        String word = scanner.next() ? scanner.word() : "";
        return switch (word) {
            case "IMMEDIATE", "EXCLUSIVE" -> IMMEDIATE;
            case "CONCURRENT" -> CONCURRENT;
            case "READONLY" -> READONLY;
            default -> DEFERRED;
        };
    }
}
