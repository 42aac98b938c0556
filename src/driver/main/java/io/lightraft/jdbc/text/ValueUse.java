package io.lightraft.jdbc.text;

/** What a statement does with a parameter or a literal. */
public enum ValueUse {
    STORED,
    /** An expression or a query may hand it to the column, but may also compare it or drop it. */
    PASSED_ON,
    COMPARED
}
