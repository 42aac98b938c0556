package io.lightraft.jdbc.postgres;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;

/** The errors for what PostgreSQL refuses too, with its SQLStates. */
final class Invalid {

    static final String SYNTAX = "42601";
    static final String UNDEFINED_COLUMN = "42703";
    static final String AMBIGUOUS_COLUMN = "42702";
    static final String UNDEFINED_FUNCTION = "42883";
    static final String TYPE_MISMATCH = "42804";
    static final String GROUPING = "42803";
    static final String COLUMN_REFERENCE = "42P10";
    static final String GENERATED_ALWAYS = "428C9";
    static final String TEXT_REPRESENTATION = "22P02";
    static final String DATETIME_FORMAT = "22007";
    static final String OUT_OF_RANGE = "22003";

    private Invalid() {}

    static SQLException statement(String state, String message) {
        return new SQLSyntaxErrorException(message, state);
    }

    static SQLException value(String state, String message) {
        return new SQLDataException(message, state);
    }
}
