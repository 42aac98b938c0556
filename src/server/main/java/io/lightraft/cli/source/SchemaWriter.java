package io.lightraft.cli.source;

import static io.lightraft.sql.text.Token.literal;
import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.cli.source.SourceTable.Check;
import io.lightraft.cli.source.SourceTable.Column;
import io.lightraft.cli.source.SourceTable.ForeignKey;
import io.lightraft.cli.source.SourceTable.Index;
import io.lightraft.cli.source.SourceTable.Part;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the definitions of tables to the SQLite file. A table is filled while it has only its primary key. Its other
 * constraints are added afterwards, each if the rows satisfy it.
 */
final class SchemaWriter {

    private final Connection target;
    private final Map<String, SourceTable> tables;
    private final DefaultTranslator defaults;
    private final ObjectNames objectNames;
    private final Report report;

    SchemaWriter(
            Connection target,
            Map<String, SourceTable> tables,
            DefaultTranslator defaults,
            ObjectNames objectNames,
            Report report) {
        this.target = target;
        this.tables = tables;
        this.defaults = defaults;
        this.objectNames = objectNames;
        this.report = report;
    }

    void create(SourceTable table) throws SQLException {
        List<String> parts = new ArrayList<>();
        table.columns().forEach(column -> parts.add(nameAndType(table, column)));
        primaryKey(table).ifPresent(parts::add);
        SqliteConnections.execute(target, createTable(table, parts));
    }

    /** Adds constraints and defaults. None of them changes how rows are stored, so the definition is just replaced. */
    void complete(SourceTable table) throws SQLException {
        List<String> parts = new ArrayList<>();
        for (Column column : table.columns()) {
            parts.add(nameAndType(table, column) + constraints(table, column));
        }
        primaryKey(table).ifPresent(parts::add);
        for (ForeignKey key : table.foreignKeys()) {
            foreignKey(table, key).ifPresent(parts::add);
        }
        for (Check check : table.checks()) {
            check(table, check).ifPresent(parts::add);
        }
        SqliteConnections.execute(target, "PRAGMA writable_schema = ON");
        SqliteConnections.execute(
                target,
                "UPDATE sqlite_schema SET sql = " + literal(createTable(table, parts)) + " WHERE name = "
                        + literal(table.name()));
        SqliteConnections.execute(target, "PRAGMA writable_schema = RESET");
    }

    /** Call this for all tables before {@link #complete}, which looks rows up in the parents of foreign keys. */
    void createIndexes(SourceTable table) throws SQLException {
        for (Index index : table.indexes()) {
            createIndex(table, index);
        }
    }

    private static String createTable(SourceTable table, List<String> parts) {
        return "CREATE TABLE " + quoted(table.name()) + "(\n  " + String.join(",\n  ", parts) + "\n)";
    }

    private static String nameAndType(SourceTable table, Column column) {
        return quoted(column.name()) + " "
                + (IdGenerators.isAutoincrement(table, column)
                        ? "INTEGER PRIMARY KEY AUTOINCREMENT"
                        : column.type().definition());
    }

    private static Optional<String> primaryKey(SourceTable table) {
        boolean isInColumn = table.columns().stream().anyMatch(column -> IdGenerators.isAutoincrement(table, column));
        if (isInColumn || table.primaryKey().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("PRIMARY KEY" + names(table.primaryKey()));
    }

    private String constraints(SourceTable table, Column column) throws SQLException {
        if (IdGenerators.isAutoincrement(table, column)) {
            return " NOT NULL";
        }
        if (column.generatedAs() != null) {
            return generated(table, column, column.generatedAs());
        }
        if (column.nextIdQuery() != null) {
            report.leaveOut(
                    table.name(),
                    "the identity of " + column.name() + " (SQLite generates only a primary key of one integer)");
        }
        return notNull(table, column) + defaultClause(table, column);
    }

    private String notNull(SourceTable table, Column column) throws SQLException {
        if (column.nullable()) {
            return "";
        } else if (holds(table, quoted(column.name()) + " IS NOT NULL")) {
            return " NOT NULL";
        }
        report.leaveOut(table.name(), "NOT NULL of " + column.name() + " (it has NULLs now)");
        return "";
    }

    private String defaultClause(SourceTable table, Column column) throws SQLException {
        String expression = column.defaultValue();
        if (expression == null) {
            return "";
        }
        Optional<String> value = defaults.translate(expression, column.type());
        if (value.isEmpty()) {
            report.leaveOut(table.name(), "DEFAULT " + expression + " of " + column.name());
        }
        return value.filter(sql -> !sql.equals("NULL"))
                .map(sql -> " DEFAULT " + sql)
                .orElse("");
    }

    private String generated(SourceTable table, Column column, String expression) throws SQLException {
        Optional<String> value = ExpressionTranslator.translateValue(table, expression, column.type());
        boolean isAllowed = value.isPresent() && !table.primaryKey().contains(column.name());
        if (isAllowed && holds(table, quoted(column.name()) + " IS (" + value.orElseThrow() + ") COLLATE BINARY")) {
            return notNull(table, column) + " GENERATED ALWAYS AS (" + value.orElseThrow() + ") STORED";
        }
        report.leaveOut(
                table.name(),
                "GENERATED AS " + expression + " of " + column.name()
                        + " (it has its values, but nothing updates them)");
        return "";
    }

    private Optional<String> check(SourceTable table, Check check) throws SQLException {
        Optional<String> condition = ExpressionTranslator.translate(table, check.expression());
        if (condition.isPresent() && holds(table, condition.get())) {
            return Optional.of("CONSTRAINT " + quoted(check.name()) + " CHECK(" + condition.get() + ")");
        }
        String reason = condition.isPresent() ? " (some rows violate it)" : "";
        report.leaveOut(table.name(), "check " + check.name() + ", " + check.expression() + reason);
        return Optional.empty();
    }

    private Optional<String> foreignKey(SourceTable table, ForeignKey key) throws SQLException {
        SourceTable parent = tables.get(key.parent());
        String obstacle;
        if (parent == null) {
            obstacle = "that table is not imported";
        } else if (!isUnique(parent, key.parentColumns())) {
            obstacle = "the columns there are not unique";
        } else if (!holds(table, hasParent(table, key))) {
            obstacle = "some rows have no parent there";
        } else {
            return Optional.of("CONSTRAINT " + quoted(key.name()) + " FOREIGN KEY" + names(key.columns())
                    + " REFERENCES " + quoted(key.parent()) + names(key.parentColumns()) + key.actions());
        }
        report.leaveOut(table.name(), "foreign key " + key.name() + " to " + key.parent() + " (" + obstacle + ")");
        return Optional.empty();
    }

    private static boolean isUnique(SourceTable table, List<String> columns) {
        List<List<String>> keys = new ArrayList<>(List.of(table.primaryKey()));
        for (Index index : table.indexes()) {
            if (index.unique() && index.predicate() == null) {
                keys.add(index.parts().stream().map(Part::text).toList());
            }
        }
        return keys.stream().anyMatch(key -> Set.copyOf(key).equals(Set.copyOf(columns)));
    }

    /** Returns the condition that a row meets the foreign key. As in SQLite's own check, the parent's collation counts. */
    private static String hasParent(SourceTable table, ForeignKey key) {
        List<String> alternatives = new ArrayList<>();
        List<String> matches = new ArrayList<>();
        for (int i = 0; i < key.columns().size(); i++) {
            String column = quoted(table.name()) + "." + quoted(key.columns().get(i));
            alternatives.add(column + " IS NULL");
            matches.add("_lightraft_parent." + quoted(key.parentColumns().get(i)) + " = " + column);
        }
        alternatives.add("EXISTS(SELECT 1 FROM " + quoted(key.parent()) + " _lightraft_parent WHERE "
                + String.join(" AND ", matches) + ")");
        return String.join(" OR ", alternatives);
    }

    private void createIndex(SourceTable table, Index index) throws SQLException {
        String kind = index.unique() ? "UNIQUE INDEX" : "INDEX";
        Optional<String> definition = indexDefinition(table, index);
        if (definition.isPresent()) {
            SqliteConnections.execute(
                    target,
                    "CREATE " + kind + " " + quoted(objectNames.forIndex(table.name(), index.name())) + " ON "
                            + quoted(table.name()) + definition.get());
            return;
        }
        String parts = index.parts().stream().map(Part::text).collect(Collectors.joining(", ", " (", ")"));
        String where = index.predicate() == null ? "" : " WHERE " + index.predicate();
        report.leaveOut(table.name(), (index.unique() ? "unique index " : "index ") + index.name() + parts + where);
    }

    private static Optional<String> indexDefinition(SourceTable table, Index index) {
        List<String> parts = new ArrayList<>();
        for (Part part : index.parts()) {
            Optional<String> sql = part.isColumn()
                    ? Optional.of(quoted(part.text()))
                    : ExpressionTranslator.translate(table, part.text());
            if (sql.isEmpty()) {
                return Optional.empty();
            }
            parts.add(sql.get() + (part.descending() ? " DESC" : ""));
        }
        String list = "(" + String.join(", ", parts) + ")";
        return index.predicate() == null
                ? Optional.of(list)
                : ExpressionTranslator.translate(table, index.predicate()).map(where -> list + " WHERE " + where);
    }

    private boolean holds(SourceTable table, String condition) throws SQLException {
        String violation = "SELECT 1 FROM " + quoted(table.name()) + " WHERE NOT (" + condition + ") LIMIT 1";
        return Queries.list(target, violation, row -> true).isEmpty();
    }

    private static String names(List<String> columns) {
        return columns.stream().map(Token::quoted).collect(Collectors.joining(", ", "(", ")"));
    }
}
