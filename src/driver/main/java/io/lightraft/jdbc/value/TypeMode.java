package io.lightraft.jdbc.value;

/** The values of the property {@code types}. */
public enum TypeMode {
    /** Values are stored as they are given. */
    SQLITE,
    /** A value takes the form of the column that it goes into. */
    DECLARED
}
