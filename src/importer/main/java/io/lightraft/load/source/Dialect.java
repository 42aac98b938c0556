package io.lightraft.load.source;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * What differs between database products. JDBC's metadata lacks expressions, sequences and much else, so a dialect has
 * queries for the catalog. Each {@code ?} in them is the schema's name.
 */
interface Dialect {

    /** Stands for a character that the catalog doesn't show. An expression with it isn't translated. */
    String LOST_CHARACTER = "\uFFFD";

    /** The remark for a key that is GENERATED ALWAYS. */
    String ACCEPTS_IDS = "an INSERT may give an id, despite GENERATED ALWAYS. Leave the column out";

    /** The remark for an INVISIBLE column. */
    String NOW_VISIBLE = "invisible columns are visible. Name the columns in SELECT and INSERT";

    /** The statements that begin a transaction with one snapshot, and fix the format of values. */
    List<String> begin();

    /** Selects the name of the current schema. */
    String currentSchema();

    /** Selects a table's {@code name}, and {@code source}, the SQL that follows FROM to read its rows. */
    String tables();

    /** Keeps others from changing a table in ways that a snapshot doesn't hide. */
    default void protect(Connection connection, String source) throws SQLException {}

    /** Whether a table may have columns that the catalog doesn't show to this user. */
    default boolean hidesColumns(Connection connection, SourceTable table) throws SQLException {
        return false;
    }

    /**
     * Selects, in order, {@code table_name}, {@code name}, {@code nullable}, {@code on_update}, {@code generated_as},
     * for an identity column the query for its {@code next_id}, and whatever {@link #type} and {@link #defaultValue} need.
     */
    String columns();

    /** Maps the type in a row of {@link #columns}. */
    ColumnType type(Connection connection, ResultSet column) throws SQLException;

    /** Returns the default in a row of {@link #columns}, as SQL that the source can run. */
    default Optional<String> defaultValue(Connection connection, SourceTable table, ResultSet column)
            throws SQLException {
        return Optional.ofNullable(column.getString("default_value"));
    }

    /** Rewrites an expression from the catalog, so that its strings have no escape but the doubled quote. */
    default String withStandardStrings(String expression) {
        return expression;
    }

    /** Returns the name under which {@link SourceFunctions} knows a function. */
    default String function(String name) {
        return name;
    }

    /** Says how SQLite answers queries differently, whatever their columns. */
    String queryDifferences();

    /**
     * Selects, in order, each part of each index that SQLite can have: {@code table_name}, {@code name}, {@code
     * is_primary}, {@code is_unique}, {@code predicate}, {@code descending}, and {@code column_name} or {@code expression}.
     */
    String indexes();

    /**
     * Selects, in order, each column of each foreign key: {@code table_name}, {@code name}, {@code column_name}, {@code
     * parent_schema}, {@code parent_table}, {@code parent_column}, and whatever {@link #actions} needs.
     */
    String foreignKeys();

    /** Returns the clauses that follow REFERENCES, such as ON DELETE CASCADE, for a row of {@link #foreignKeys}. */
    default String actions(Connection connection, SourceTable table, ResultSet key) throws SQLException {
        return key.getString("actions");
    }

    /**
     * Selects {@code table_name}, {@code name} and {@code expression} of each CHECK that is enforced, and the {@code
     * column_name} for that of a domain.
     */
    String checks();

    /**
     * Selects each sequence's {@code name}, and the {@code query} for its next value and its increment. The value is NULL
     * if the user may not read it.
     */
    String sequences();

    /** Selects a {@code description} of all that the other queries omit, with its {@code table_name} if it has one. */
    String leftOut();

    String quote(String name);

    /** Returns the fetch size with which the driver holds only a few megabytes of a table. */
    int fetchSize(Connection connection, SourceTable table) throws SQLException;
}
