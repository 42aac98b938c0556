package io.lightraft.cli.source;

import static io.lightraft.sql.text.Token.literal;
import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.cli.source.SourceTable.Column;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets ids continue after the highest one. An identity column becomes AUTOINCREMENT, and a sequence becomes the table
 * that Hibernate uses in its place. A serial column gets both, because an application may use either.
 */
final class IdGenerators {

    private static final Pattern NEXT_VALUE = Pattern.compile(
            "(?i)\\(?(?:nextval\\('?|NEXT VALUE FOR )(?:[^()]*\\.)?[\"`]?([^\"`'.()]+)[\"`]?(?:'::regclass)?\\)*");

    private record Position(long next, long increment) {}

    private final Connection source;
    private final Connection target;
    private final SourceCatalog catalog;
    private final ObjectNames names;
    private final Report report;

    IdGenerators(Connection source, Connection target, SourceCatalog catalog, ObjectNames names, Report report) {
        this.names = names;
        this.source = source;
        this.target = target;
        this.catalog = catalog;
        this.report = report;
    }

    /** Whether the source generates the column's values, and SQLite can too. */
    static boolean isAutoincrement(SourceTable table, Column column) {
        boolean isGenerated = column.nextIdQuery() != null || sequenceOf(column).isPresent();
        return isGenerated && isIntegerKey(table, column);
    }

    private static boolean isIntegerKey(SourceTable table, Column column) {
        return column.type().kind() == ValueKind.INTEGER && table.primaryKey().equals(List.of(column.name()));
    }

    private static Optional<String> sequenceOf(Column column) {
        Matcher call = NEXT_VALUE.matcher(String.valueOf(column.defaultValue()));
        return call.matches() ? Optional.of(call.group(1)) : Optional.empty();
    }

    /** Call this after the rows are copied. */
    void copy() throws SQLException {
        for (SourceTable table : catalog.tables().values()) {
            for (Column column : table.columns()) {
                if (isAutoincrement(table, column)) {
                    continueAutoincrement(table, column);
                }
            }
        }
        for (Map.Entry<String, String> sequence : catalog.sequences().entrySet()) {
            copySequence(sequence.getKey(), sequence.getValue());
        }
    }

    private void continueAutoincrement(SourceTable table, Column column) throws SQLException {
        Optional<String> query = Optional.ofNullable(column.nextIdQuery())
                .or(() -> sequenceOf(column).map(catalog.sequences()::get));
        long last = highestId(table, column);
        if (query.isPresent()) {
            last = Math.max(last, position(query.get()).next - 1);
        }
        SqliteConnections.execute(target, "DELETE FROM sqlite_sequence WHERE name = " + literal(table.name()));
        SqliteConnections.execute(
                target, "INSERT INTO sqlite_sequence VALUES(" + literal(table.name()) + ", " + last + ")");
    }

    private void copySequence(String name, String query) throws SQLException {
        List<Long> highestIds = new ArrayList<>();
        List<String> autoincrementColumns = new ArrayList<>();
        for (SourceTable table : catalog.tables().values()) {
            for (Column column : table.columns()) {
                boolean isDefault = sequenceOf(column).equals(Optional.of(name));
                if (isDefault || isConventionalName(name, table, column)) {
                    highestIds.add(highestId(table, column));
                }
                if (isDefault && isAutoincrement(table, column)) {
                    autoincrementColumns.add(table.nameOf(column));
                }
            }
        }
        if (highestIds.isEmpty() && !catalog.isChosen(name)) {
            report.leaveOut("sequence " + name + " (not in --table)");
            return;
        }
        Position position = position(query);
        if (position.increment < 0) {
            report.leaveOut("sequence " + name + " (it counts down)");
            return;
        }
        long next = position.next;
        for (long highest : highestIds) {
            // Hibernate takes the value as the last id of a block that is one increment long.
            next = highest > 0 ? Math.max(next, Math.addExact(highest, position.increment)) : next;
        }
        names.reserve(name);
        SqliteConnections.execute(target, "CREATE TABLE " + quoted(name) + "(next_val BIGINT)");
        SqliteConnections.execute(target, "INSERT INTO " + quoted(name) + " VALUES(" + next + ")");
        report.addSequence(name, next);
        if (autoincrementColumns.size() > 1 || position.increment > 1) {
            autoincrementColumns.forEach(
                    column -> report.remark(column, "without an id, a new row gets its table's highest id plus 1"));
        }
    }

    /** Whether Hibernate or PostgreSQL would give this name to the sequence of the column. */
    private static boolean isConventionalName(String sequence, SourceTable table, Column column) {
        boolean isNamedAfterIt = sequence.equalsIgnoreCase(table.name() + "_seq")
                || sequence.equalsIgnoreCase(table.name() + "_" + column.name() + "_seq");
        return isNamedAfterIt && isIntegerKey(table, column);
    }

    /** Returns 0 if there is no positive id. */
    private long highestId(SourceTable table, Column column) throws SQLException {
        String query = "SELECT max(%1$s) FROM %2$s WHERE typeof(%1$s) = 'integer' AND %1$s > 0"
                .formatted(quoted(column.name()), quoted(table.name()));
        return Queries.list(target, query, row -> row.getLong(1)).get(0);
    }

    private Position position(String query) throws SQLException {
        return Queries.list(source, query, row -> new Position(row.getLong(1), row.getLong(2)))
                .get(0);
    }
}
