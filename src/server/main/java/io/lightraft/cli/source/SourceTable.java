package io.lightraft.cli.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A table as the source defines it. Expressions are in the source's SQL.
 *
 * @param source what follows FROM to read the rows
 * @param primaryKey its columns; empty if there is none
 */
record SourceTable(
        String name,
        String source,
        List<Column> columns,
        List<String> primaryKey,
        List<Index> indexes,
        List<ForeignKey> foreignKeys,
        List<Check> checks) {

    /**
     * A column.
     *
     * @param select the expression that reads its values
     * @param nextIdQuery null unless it is an identity column
     */
    record Column(
            String name,
            ColumnType type,
            String select,
            boolean nullable,
            @Nullable String defaultValue,
            @Nullable String generatedAs,
            @Nullable String nextIdQuery) {}

    record Index(String name, boolean unique, @Nullable String predicate, List<Part> parts) {}

    /** A part of an index. Its text is a column's name, or else an expression. */
    record Part(String text, boolean isColumn, boolean descending) {}

    /** A foreign key. Its actions are in SQLite's SQL, and its parent includes the schema if that is another one. */
    record ForeignKey(String name, String parent, String actions, List<String> columns, List<String> parentColumns) {}

    record Check(String name, String expression) {}

    SourceTable(String name, String source) {
        this(
                name,
                source,
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }

    Optional<Column> column(String columnName) {
        return columns.stream().filter(one -> one.name().equals(columnName)).findFirst();
    }

    /** Returns {@code table.column}, as options and the report name a column. */
    String nameOf(Column column) {
        return name + "." + column.name();
    }
}
