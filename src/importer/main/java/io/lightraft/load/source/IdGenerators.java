package io.lightraft.load.source;

import static io.lightraft.sql.text.Token.literal;
import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.load.source.SourceCatalog.Sequence;
import io.lightraft.load.source.SourceTable.Column;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets ids continue after the highest one. An identity column becomes AUTOINCREMENT, and a sequence becomes the table
 * that Hibernate uses in its place. A serial column gets both, because an application may use either.
 */
final class IdGenerators {

    /** A default such as {@code nextval('s'::regclass)} or {@code NEXT VALUE FOR s}. */
    private static final Pattern NEXT_VALUE = Pattern.compile("(?i)\\(?(?:nextval\\(\\(?'?|NEXT VALUE FOR )"
            + "(?:[\"`]?(?<schema>[^\"`'()]+)[\"`]?\\.)?[\"`]?(?<name>[^\"`'.()]+)[\"`]?"
            + "(?:'(?:::text\\))?::regclass)?\\)*");

    private static final String UNREADABLE =
            "this user may not read the sequence, so ids continue after the highest one, and may repeat those of deleted rows. To avoid that, GRANT SELECT on it and import again";

    /** The state of a sequence. Its next value is empty if the user may not read it. */
    private record Position(OptionalLong next, long increment) {}

    /** A column whose ids come from a sequence. */
    private record Use(SourceTable table, Column column) {}

    private final Connection source;
    private final Connection target;
    private final SourceCatalog catalog;
    private final ObjectNames names;
    private final Report report;

    /** The columns whose defaults draw from each sequence. */
    private final Map<Sequence, List<Use>> usesByDefault = new HashMap<>();

    /** The keys by the names, in lower case, that Hibernate or PostgreSQL would give to their sequences. */
    private final Map<String, List<Use>> usesByName = new HashMap<>();

    IdGenerators(Connection source, Connection target, SourceCatalog catalog, ObjectNames names, Report report) {
        this.names = names;
        this.source = source;
        this.target = target;
        this.catalog = catalog;
        this.report = report;
    }

    /** Whether the source generates the column's values, and SQLite can too. */
    static boolean isAutoincrement(SourceTable table, Column column) {
        boolean isGenerated =
                column.nextIdQuery() != null || nextValueCall(column).matches();
        return isGenerated && isIntegerKey(table, column);
    }

    private static boolean isIntegerKey(SourceTable table, Column column) {
        return column.type().kind() == ValueKind.INTEGER && table.primaryKey().equals(List.of(column.name()));
    }

    private static Matcher nextValueCall(Column column) {
        return NEXT_VALUE.matcher(String.valueOf(column.defaultValue()));
    }

    private Optional<Sequence> sequenceOf(Column column) throws SQLException {
        Matcher call = nextValueCall(column);
        return call.matches() ? catalog.findSequence(call.group("schema"), call.group("name")) : Optional.empty();
    }

    /** Call this after the rows are copied. */
    void copy() throws SQLException {
        for (SourceTable table : catalog.tables().values()) {
            for (Column column : table.columns()) {
                noteUse(new Use(table, column));
                if (isAutoincrement(table, column)) {
                    continueAutoincrement(table, column);
                }
            }
        }
        for (Sequence sequence : catalog.sequences().values()) {
            copySequence(sequence);
        }
    }

    private void noteUse(Use use) throws SQLException {
        sequenceOf(use.column)
                .ifPresent(sequence -> usesByDefault
                        .computeIfAbsent(sequence, key -> new ArrayList<>())
                        .add(use));
        if (isIntegerKey(use.table, use.column)) {
            for (String suffix : List.of("_seq", "_" + use.column.name() + "_seq")) {
                String name = (use.table.name() + suffix).toLowerCase(Locale.ROOT);
                usesByName.computeIfAbsent(name, key -> new ArrayList<>()).add(use);
            }
        }
    }

    private void continueAutoincrement(SourceTable table, Column column) throws SQLException {
        Optional<Sequence> sequence = sequenceOf(column);
        if (sequence.isPresent()
                && !sequence.get().equals(catalog.sequences().get(sequence.get().name()))) {
            report.remark(
                    table.nameOf(column),
                    "ids continue where " + sequence.get().schema() + "."
                            + sequence.get().name()
                            + " stands, but each table counts by itself. For the sequence, import its schema");
        }
        Optional<String> query = Optional.ofNullable(column.nextIdQuery()).or(() -> sequence.map(Sequence::query));
        OptionalLong next = query.isPresent() ? position(query.get()).next : OptionalLong.empty();
        if (next.isEmpty()) {
            report.remark(table.nameOf(column), UNREADABLE);
        }
        long last = Math.max(highestId(table, column), next.orElse(1) - 1);
        SqliteConnections.execute(target, "DELETE FROM sqlite_sequence WHERE name = " + literal(table.name()));
        SqliteConnections.execute(
                target, "INSERT INTO sqlite_sequence VALUES(" + literal(table.name()) + ", " + last + ")");
    }

    private void copySequence(Sequence sequence) throws SQLException {
        String name = sequence.name();
        List<Use> byDefault = usesByDefault.getOrDefault(sequence, List.of());
        List<Use> uses = new ArrayList<>(byDefault);
        uses.addAll(usesByName.getOrDefault(name.toLowerCase(Locale.ROOT), List.of()));
        if (uses.isEmpty() && !catalog.isChosen(name)) {
            report.leaveOut("sequence " + name + " (not in --table)");
            return;
        }
        Position position = position(sequence.query());
        if (position.increment < 0) {
            report.leaveOut("sequence " + name + " (it counts down)");
            return;
        }
        if (position.next.isEmpty() && uses.isEmpty()) {
            report.leaveOut("sequence " + name + " (this user may not read it: GRANT SELECT on it)");
            return;
        } else if (position.next.isEmpty()) {
            report.remark(name, UNREADABLE);
        }
        long next = nextValue(position, uses);
        names.reserve(name);
        SqliteConnections.execute(target, "CREATE TABLE " + quoted(name) + "(next_val BIGINT)");
        SqliteConnections.execute(target, "INSERT INTO " + quoted(name) + " VALUES(" + next + ")");
        report.addSequence(name, next);
        remarkOnNumbering(position, byDefault);
    }

    /** Hibernate takes the value as the last id of a block that is one increment long. No id in it may be in use. */
    private long nextValue(Position position, List<Use> uses) throws SQLException {
        long next = position.next.orElse(1);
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
                .filter(use -> isAutoincrement(use.table, use.column))
                .map(use -> use.table.nameOf(use.column))
                .toList();
        if (columns.size() > 1 || position.increment > 1) {
            columns.forEach(
                    column -> report.remark(column, "without an id, a new row gets its table's highest id plus 1"));
        }
    }

    /** Returns 0 if there is no positive id. */
    private long highestId(SourceTable table, Column column) throws SQLException {
        String query = "SELECT max(%1$s) FROM %2$s WHERE typeof(%1$s) = 'integer' AND %1$s > 0"
                .formatted(quoted(column.name()), quoted(table.name()));
        return Queries.list(target, query, row -> row.getLong(1)).get(0);
    }

    private Position position(String query) throws SQLException {
        return Queries.list(
                        source,
                        query,
                        row -> new Position(
                                row.getObject(1) == null ? OptionalLong.empty() : OptionalLong.of(row.getLong(1)),
                                row.getLong(2)))
                .get(0);
    }
}
