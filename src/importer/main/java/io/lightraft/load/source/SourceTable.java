package io.lightraft.load.source;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table as the source defines it, which {@link SourceCatalog} fills in. Expressions are in the source's SQL. */
final class SourceTable {

    /**
     * A column.
     *
     * @param select the expression that reads its values
     * @param onUpdate the value that it gets when its row changes
     * @param nextIdQuery null unless it is an identity column
     */
    record Column(
            String name,
            ColumnType type,
            String select,
            boolean nullable,
            @Nullable String defaultValue,
            @Nullable String onUpdate,
            @Nullable String generatedAs,
            @Nullable String nextIdQuery) {}

    record Index(String name, boolean unique, @Nullable String predicate, List<Part> parts) {
        private Index followedBy(Index more) {
            return new Index(name, unique, predicate, concat(parts, more.parts));
        }
    }

    /** A part of an index. Its text is a column's name, or else an expression. */
    record Part(String text, boolean isColumn, boolean descending) {}

    /**
     * A foreign key. Its actions are in SQLite's SQL.
     *
     * @param otherSchema the parent's schema, unless that is the table's own
     */
    record ForeignKey(
            String name,
            Optional<String> otherSchema,
            String parent,
            String actions,
            List<String> columns,
            List<String> parentColumns) {
        String qualifiedParent() {
            return otherSchema.map(schema -> schema + ".").orElse("") + parent;
        }

        private ForeignKey followedBy(ForeignKey more) {
            return new ForeignKey(
                    name,
                    otherSchema,
                    parent,
                    actions,
                    concat(columns, more.columns),
                    concat(parentColumns, more.parentColumns));
        }
    }

    /** A CHECK. That of a domain has a column, which its expression calls VALUE. */
    record Check(String name, String expression, @Nullable String column) {}

    private final String name;
    private final String source;
    private final List<Column> columns = new ArrayList<>();
    private final List<String> primaryKey = new ArrayList<>();
    private final List<Index> indexes = new ArrayList<>();
    private final List<ForeignKey> foreignKeys = new ArrayList<>();
    private final List<Check> checks = new ArrayList<>();

    SourceTable(String name, String source) {
        this.name = name;
        this.source = source;
    }

    void addColumn(Column column) {
        columns.add(column);
    }

    void addToPrimaryKey(String column) {
        primaryKey.add(column);
    }

    /** Adds an index, or extends the last one if that has the same name. */
    void addIndex(Index index) {
        int last = indexes.size() - 1;
        if (last >= 0 && indexes.get(last).name.equals(index.name)) {
            indexes.set(last, indexes.get(last).followedBy(index));
        } else {
            indexes.add(index);
        }
    }

    /** Adds a foreign key, or extends the last one if that has the same name. */
    void addForeignKey(ForeignKey key) {
        int last = foreignKeys.size() - 1;
        if (last >= 0 && foreignKeys.get(last).name.equals(key.name)) {
            foreignKeys.set(last, foreignKeys.get(last).followedBy(key));
        } else {
            foreignKeys.add(key);
        }
    }

    void addCheck(Check check) {
        checks.add(check);
    }

    /** MySQL shows a user the keys of columns that it hides. */
    void removeKeysOfHiddenColumns() {
        Set<String> known = columns.stream().map(Column::name).collect(Collectors.toSet());
        indexes.removeIf(index -> index.parts.stream().anyMatch(part -> part.isColumn && !known.contains(part.text)));
        if (!known.containsAll(primaryKey)) {
            primaryKey.clear();
        }
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    String name() {
        return name;
    }

    /** Returns what follows FROM to read the rows. */
    String source() {
        return source;
    }

    List<Column> columns() {
        return Collections.unmodifiableList(columns);
    }

    /** Returns the key's columns; empty if there is no key. */
    List<String> primaryKey() {
        return Collections.unmodifiableList(primaryKey);
    }

    List<Index> indexes() {
        return Collections.unmodifiableList(indexes);
    }

    List<ForeignKey> foreignKeys() {
        return Collections.unmodifiableList(foreignKeys);
    }

    List<Check> checks() {
        return Collections.unmodifiableList(checks);
    }

    Optional<Column> column(String columnName) {
        return columns.stream().filter(one -> one.name().equals(columnName)).findFirst();
    }

    /** Returns {@code table.column}, as options and the report name a column. */
    String nameOf(Column column) {
        return name + "." + column.name();
    }
}
