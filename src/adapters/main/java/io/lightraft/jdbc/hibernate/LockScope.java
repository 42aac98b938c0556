package io.lightraft.jdbc.hibernate;

/** What {@code FOR UPDATE} locks with a connection's URL. */
enum LockScope {
    DATABASE,
    /** With {@code isolation=read-committed}. */
    ROWS
}
