package io.lightraft.jdbc.liquibase;

import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import liquibase.exception.UnexpectedLiquibaseException;

/** The columns and constraints of a CREATE TABLE statement, to be edited. What is not edited keeps its text. */
final class TableDefinition {

    static final class Column {
        final String name;
        private final String nameSql;
        String type;
        final List<Constraint> constraints;

        Column(String sql) {
            this(CreateTable.Column.of(sql));
        }

        private Column(CreateTable.Column written) {
            name = written.name();
            nameSql = written.nameSql();
            type = written.type();
            constraints = new ArrayList<>(written.constraints());
        }

        boolean has(String kind) {
            return constraints.stream().anyMatch(constraint -> constraint.kind().equals(kind));
        }

        void remove(String kind) {
            constraints.removeIf(constraint -> constraint.kind().equals(kind));
        }

        void add(String constraint) {
            constraints.add(Constraint.of(constraint));
        }

        String sql() {
            return Stream.concat(Stream.of(nameSql, type), constraints.stream().map(Constraint::sql))
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(" "));
        }
    }

    final List<Column> columns = new ArrayList<>();
    final List<Constraint> constraints = new ArrayList<>();
    private final CreateTable written;

    TableDefinition(String sql) {
        CreateTable parsed = CreateTable.parse(sql);
        if (parsed == null) {
            throw new UnexpectedLiquibaseException("A virtual table can't be altered. Drop it and create it again.");
        }
        written = parsed;
        written.columns().forEach(column -> columns.add(new Column(column)));
        constraints.addAll(written.constraints());
    }

    Column column(String name) {
        return columns.stream()
                .filter(column -> SqlNames.same(column.name, name.strip()))
                .findFirst()
                .orElseThrow(() -> new UnexpectedLiquibaseException("No column " + name + " in: " + sql()));
    }

    Stream<Constraint> allConstraints() {
        return Stream.concat(constraints.stream(), columns.stream().flatMap(column -> column.constraints.stream()));
    }

    /** Removes constraints of the table and of its columns, and returns whether there were any. */
    boolean remove(Predicate<Constraint> which) {
        boolean found = constraints.removeIf(which);
        for (Column column : columns) {
            found |= column.constraints.removeIf(which);
        }
        return found;
    }

    List<Column> primaryKey() {
        return columns.stream()
                .filter(column -> column.has("PRIMARY")
                        || constraints.stream()
                                .anyMatch(key -> key.kind().equals("PRIMARY") && key.covers(column.name)))
                .toList();
    }

    /** Whether rows have a rowid that is not one of their columns. */
    boolean hasHiddenRowid() {
        List<Column> key = primaryKey();
        boolean keyIsRowid = key.size() == 1
                && key.get(0).type.equalsIgnoreCase("INTEGER")
                && key.get(0).constraints.stream().noneMatch(Constraint::isDescendingKey); // a quirk of SQLite
        return written.hasRowid()
                && !keyIsRowid
                && columns.stream().noneMatch(column -> SqlNames.same(column.name, "_rowid_"));
    }

    /** Returns the CREATE TABLE statement, with the edits. */
    String sql() {
        return Stream.concat(
                        columns.stream().map(Column::sql), constraints.stream().map(Constraint::sql))
                .collect(Collectors.joining(", ", written.head() + "(", ")" + written.options()));
    }
}
