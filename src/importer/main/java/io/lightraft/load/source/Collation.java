package io.lightraft.load.source;

/** How SQLite compares a text. The names are those in SQL. */
enum Collation {
    BINARY,
    /** Ignores trailing spaces. */
    RTRIM,
    /** Ignores the case of A to Z. */
    NOCASE,
    UNICODE_NOCASE;

    boolean ignoresCase() {
        return this == NOCASE || this == UNICODE_NOCASE;
    }
}
