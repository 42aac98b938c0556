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

    /** A default such as {@code nextval('s'::regclass)} or {@code NEXT VALUE FOR s}. Captures the sequence's name. */
    private static final Pattern NEXT_VALUE = Pattern.compile(
            "(?i)\\(?(?:nextval\\('?|NEXT VALUE FOR )(?:[^()]*\\.)?[\"`]?([^\"`'.()]+)[\"`]?(?:'::regclass)?\\)*");

    private record Position(long next, long increment) {}

    /**
     * A column whose ids come from a sequence.
     *
     * @param byDefault whether its default says so. Otherwise only the sequence's name does
     */
    private record Use(SourceTable table, Column column, boolean byDefault) {}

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
        List<Use> uses = usesOf(name);
        if (uses.isEmpty() && !catalog.isChosen(name)) {
            report.leaveOut("sequence " + name + " (not in --table)");
            return;
        }
        Position position = position(query);
        if (position.increment < 0) {
            report.leaveOut("sequence " + name + " (it counts down)");
            return;
        }
        long next = nextValue(position, uses);
        names.reserve(name);
        SqliteConnections.execute(target, "CREATE TABLE " + quoted(name) + "(next_val BIGINT)");
        SqliteConnections.execute(target, "INSERT INTO " + quoted(name) + " VALUES(" + next + ")");
        report.addSequence(name, next);
        remarkOnNumbering(position, uses);
    }

    private List<Use> usesOf(String sequence) {
        List<Use> uses = new ArrayList<>();
        for (SourceTable table : catalog.tables().values()) {
            for (Column column : table.columns()) {
                boolean byDefault = sequenceOf(column).equals(Optional.of(sequence));
                if (byDefault || isConventionalName(sequence, table, column)) {
                    uses.add(new Use(table, column, byDefault));
                }
            }
        }
        return uses;
    }

    /** Hibernate takes the value as the last id of a block that is one increment long. No id in it may be in use. */
    private long nextValue(Position position, List<Use> uses) throws SQLException {
        long next = position.next;
        for (Use use : uses) {
            long highest = highestId(use.table, use.column);
            if (highest > 0) {
                next = Math.max(next, Math.addExact(highest, position.increment));
            }
        }
        return next;
    }

    /** AUTOINCREMENT counts in steps of 1, and for each table separately. */
    private void remarkOnNumbering(Position position, List<Use> uses) {
        List<String> columns = uses.stream()
                .filter(use -> use.byDefault && isAutoincrement(use.table, use.column))
                .map(use -> use.table.nameOf(use.column))
                .toList();
        if (columns.size() > 1 || position.increment > 1) {
            columns.forEach(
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
