package io.lightraft.load.source;

import static io.lightraft.sql.text.Token.literal;
import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.jdbc.text.FormCheck;
import io.lightraft.load.source.SourceTable.Check;
import io.lightraft.load.source.SourceTable.Column;
import io.lightraft.load.source.SourceTable.Index;
import io.lightraft.load.source.SourceTable.Part;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.schema.SqlDialect;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
    private final ForeignKeys foreignKeys;
    private final ExpressionTranslator expressions;
    private final DefaultTranslator defaults;
    private final ObjectNames objectNames;
    private final ZoneId zone;
    private final Report report;

    /** The complete CREATE statements, by the tables' names. */
    private final Map<String, String> definitions = new LinkedHashMap<>();

    SchemaWriter(
            Connection target,
            ForeignKeys foreignKeys,
            ExpressionTranslator expressions,
            DefaultTranslator defaults,
            ObjectNames objectNames,
            ZoneId zone,
            Report report) {
        this.target = target;
        this.foreignKeys = foreignKeys;
        this.expressions = expressions;
        this.defaults = defaults;
        this.objectNames = objectNames;
        this.zone = zone;
        this.report = report;
    }

    void create(SourceTable table) throws SQLException {
        List<String> parts = new ArrayList<>();
        table.columns().forEach(column -> parts.add(nameAndType(table, column)));
        primaryKey(table).ifPresent(parts::add);
        SqliteConnections.execute(target, createTable(table, parts));
    }

    /** Chooses a table's constraints and defaults, which {@link #finish} then adds. */
    void complete(SourceTable table) throws SQLException {
        List<String> parts = new ArrayList<>();
        boolean allValuesFit = holds(
                table,
                table.columns().stream()
                        .flatMap(column -> limitOf(column).stream())
                        .toList());
        for (Column column : table.columns()) {
            String definition = nameAndType(table, column) + constraints(table, column);
            if (allValuesFit || holds(table, limitOf(column).stream().toList())) {
                definition += limitConstraint(column);
            } else {
                report.leaveOut(
                        table.name(), "the limits of the type of " + column.name() + " (some rows violate them)");
            }
            parts.add(definition + formCheck(table, column));
        }
        primaryKey(table).ifPresent(parts::add);
        parts.addAll(foreignKeys.constraints(table));
        for (Check check : table.checks()) {
            check(table, check).ifPresent(parts::add);
        }
        definitions.put(table.name(), createTable(table, parts));
        createUpdateTrigger(table);
    }

    /** Replaces the definitions, which doesn't change how rows are stored. SQLite then reads the whole schema again. */
    void finish() throws SQLException {
        SqliteConnections.execute(target, "PRAGMA writable_schema = ON");
        for (Map.Entry<String, String> table : definitions.entrySet()) {
            SqliteConnections.execute(
                    target,
                    "UPDATE sqlite_schema SET sql = " + literal(table.getValue()) + " WHERE name = "
                            + literal(table.getKey()));
        }
        SqliteConnections.execute(target, "PRAGMA writable_schema = RESET");
    }

    /** Call this for all tables before {@link #complete}, which looks rows up in the parents of foreign keys. */
    void createIndexes(SourceTable table) throws SQLException {
        Set<String> leading = new HashSet<>(table.primaryKey().stream().limit(1).toList());
        for (Index index : table.indexes()) {
            createIndex(table, index);
            leading.add(index.parts().get(0).text());
        }
        for (Column column : table.columns()) {
            boolean ignoresCase = column.type().declaration().collation() == Collation.UNICODE_NOCASE;
            if (ignoresCase && column.type().kind() == ValueKind.TEXT && leading.contains(column.name())) {
                createPrefixIndex(table, column);
            }
        }
    }

    /** LIKE searches only an index with SQLite's own NOCASE. */
    private void createPrefixIndex(SourceTable table, Column column) throws SQLException {
        String name = objectNames.forIndex(table.name(), table.name() + "_" + column.name() + "_prefix");
        SqliteConnections.execute(
                target,
                "CREATE INDEX " + quoted(name) + " ON " + quoted(table.name()) + "(" + quoted(column.name())
                        + " COLLATE NOCASE)");
        report.remark(name, "LIKE 'abc%' needs indexes of its own. Drop those that no query uses");
    }

    /** ON UPDATE becomes a trigger, which sets the columns that the UPDATE has left as they were. */
    private void createUpdateTrigger(SourceTable table) throws SQLException {
        List<String> assignments = new ArrayList<>();
        List<String> outdated = new ArrayList<>();
        for (Column column : table.columns()) {
            String expression = column.onUpdate();
            if (expression == null) {
                continue;
            }
            Optional<String> now = DefaultTranslator.isCurrentTime(expression)
                    ? defaults.translate(expression, column.type())
                    : Optional.empty();
            if (now.isEmpty()) {
                report.leaveOut(table.name(), "ON UPDATE " + expression + " of " + column.name());
                continue;
            }
            assignments.add("%1$s = iif(new.%1$s IS old.%1$s, %2$s, %1$s)".formatted(quoted(column.name()), now.get()));
            outdated.add("new.%1$s IS old.%1$s AND new.%1$s IS NOT %2$s".formatted(quoted(column.name()), now.get()));
            report.remark(
                    table.nameOf(column),
                    "ON UPDATE is a trigger, which also fires if no value changes. Exclude such rows with WHERE");
        }
        if (!assignments.isEmpty()) {
            SqliteConnections.execute(target, """
                    CREATE TRIGGER %s AFTER UPDATE ON %s WHEN %s
                    BEGIN UPDATE %2$s SET %4$s WHERE _rowid_ = new._rowid_; END""".formatted(
                            quoted(objectNames.forIndex(table.name(), table.name() + "_on_update")),
                            quoted(table.name()),
                            String.join(" OR ", outdated),
                            String.join(", ", assignments)));
        }
    }

    private static Optional<String> limitOf(Column column) {
        return column.type().limit().map(limit -> limit.condition().apply(quoted(column.name())));
    }

    /** As a part of the column's definition, it doesn't keep the column from being dropped. */
    private String limitConstraint(Column column) {
        Optional<ColumnType.Limit> limit = column.type().limit();
        if (limit.isEmpty()) {
            return "";
        }
        report.advise(
                "Lengths, ranges and enums are checks, named like \"title fits VARCHAR(20)\". To widen a column, use ALTER TABLE ... DROP CONSTRAINT.");
        return " CONSTRAINT " + quoted(column.name() + " fits " + limit.get().name()) + " CHECK("
                + limitOf(column).orElseThrow() + ")";
    }

    /** The rows have been written in the driver's forms. SQLite itself keeps a generated key whole. */
    private String formCheck(SourceTable table, Column column) {
        return FormCheck.constraint(column.name(), column.type().declaration().name(), "", zone)
                .filter(check -> !IdGenerators.isAutoincrement(table, column))
                .map(check -> " " + check)
                .orElse("");
    }

    private static String createTable(SourceTable table, List<String> parts) {
        return "CREATE TABLE " + quoted(table.name()) + " " + SqlDialect.IMPORT_MARK + " (\n  "
                + String.join(",\n  ", parts) + "\n)";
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
        } else if (DefaultTranslator.isCurrentTime(expression)
                && column.type().kind() == ValueKind.DATE_TIME
                && column.type().limit().isEmpty()) {
            report.remark(
                    table.nameOf(column),
                    "the default is the time in UTC or in --zone, not in the session's zone. For another, give the value");
        }
        return value.filter(sql -> !sql.equals("NULL"))
                .map(sql -> " DEFAULT " + sql)
                .orElse("");
    }

    private String generated(SourceTable table, Column column, String expression) throws SQLException {
        Optional<String> value = expressions.translateValue(table, expression, column);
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
        Optional<String> condition = expressions.translate(table, check);
        if (condition.isPresent() && holds(table, condition.get())) {
            return Optional.of("CONSTRAINT " + quoted(check.name()) + " CHECK(" + condition.get() + ")");
        }
        String reason = condition.isPresent() ? " (some rows violate it)" : "";
        report.leaveOut(table.name(), "check " + check.name() + ", " + check.expression() + reason);
        return Optional.empty();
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

    private Optional<String> indexDefinition(SourceTable table, Index index) {
        List<String> parts = new ArrayList<>();
        for (Part part : index.parts()) {
            Optional<String> sql =
                    part.isColumn() ? Optional.of(quoted(part.text())) : expressions.translate(table, part.text());
            if (sql.isEmpty()) {
                return Optional.empty();
            }
            parts.add(sql.get() + (part.descending() ? " DESC" : ""));
        }
        String list = "(" + String.join(", ", parts) + ")";
        return index.predicate() == null
                ? Optional.of(list)
                : expressions.translate(table, index.predicate()).map(where -> list + " WHERE " + where);
    }

    private boolean holds(SourceTable table, String condition) throws SQLException {
        String violation = "SELECT 1 FROM " + quoted(table.name()) + " WHERE NOT (" + condition + ") LIMIT 1";
        return Queries.list(target, violation, row -> true).isEmpty();
    }

    /** Checks all conditions in one scan. Joined with AND, those of a wide table would be nested too deeply. */
    private boolean holds(SourceTable table, List<String> conditions) throws SQLException {
        return conditions.isEmpty() || holds(table, "0 NOT IN (" + String.join(", ", conditions) + ")");
    }

    static String names(List<String> columns) {
        return columns.stream().map(Token::quoted).collect(Collectors.joining(", ", "(", ")"));
    }
}
