package io.lightraft.load.source;

import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.load.source.SourceTable.ForeignKey;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.schema.ClusterSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Decides which foreign keys are copied. A parent is in the same import, or an earlier one has put it in the cluster. */
final class ForeignKeys {

    private static final int KEYS_PER_QUERY = 2_000;

    private enum Verdict {
        HOLDS("it holds"),
        NO_PARENT_TABLE("that table is not in the cluster: import it first"),
        NOT_UNIQUE("the columns there are not unique"),
        ORPHANS("some rows have no parent there");

        private final String reason;

        Verdict(String reason) {
            this.reason = reason;
        }
    }

    private final Connection target;
    private final Map<String, SourceTable> tables;
    private final ClusterSchema.Client cluster;
    private final Report report;

    ForeignKeys(Connection target, Map<String, SourceTable> tables, ClusterSchema.Client cluster, Report report) {
        this.target = target;
        this.tables = tables;
        this.cluster = cluster;
        this.report = report;
    }

    /** Returns the constraints that the table's rows satisfy, and reports the others. */
    List<String> constraints(SourceTable table) throws SQLException {
        List<String> constraints = new ArrayList<>();
        for (ForeignKey key : table.foreignKeys()) {
            SourceTable parent = tables.get(key.qualifiedParent());
            Verdict verdict = parent != null ? checkInFile(table, key, parent) : checkInCluster(table, key);
            if (verdict != Verdict.HOLDS) {
                report.leaveOut(
                        table.name(),
                        "foreign key " + key.name() + " to " + key.qualifiedParent() + " (" + verdict.reason + ")");
                continue;
            }
            constraints.add("CONSTRAINT " + quoted(key.name()) + " FOREIGN KEY" + SchemaWriter.names(key.columns())
                    + " REFERENCES " + quoted(key.parent()) + SchemaWriter.names(key.parentColumns()) + key.actions());
            if (parent == null) {
                report.remark(
                        table.name() + "." + String.join("+", key.columns()),
                        "references to " + key.qualifiedParent() + " now go to the cluster's table " + key.parent());
            }
        }
        return constraints;
    }

    private Verdict checkInFile(SourceTable table, ForeignKey key, SourceTable parent) throws SQLException {
        List<List<String>> keys = new ArrayList<>(List.of(parent.primaryKey()));
        for (SourceTable.Index index : parent.indexes()) {
            if (index.unique() && index.predicate() == null) {
                keys.add(index.parts().stream().map(SourceTable.Part::text).toList());
            }
        }
        if (!refersToOneOf(key, keys)) {
            return Verdict.NOT_UNIQUE;
        }
        String orphans = orphanQuery(key, quoted(table.name()), key.columns());
        return Queries.list(target, orphans, row -> row.getInt(1)).isEmpty() ? Verdict.HOLDS : Verdict.ORPHANS;
    }

    private Verdict checkInCluster(SourceTable table, ForeignKey key) throws SQLException {
        try {
            Optional<TableDefinition> parent = ClusterSchema.read(cluster, schema -> {
                SchemaObject found = schema.findTable(key.parent());
                return found != null && found.isStoredTable() ? Optional.of(schema.table(found)) : Optional.empty();
            });
            if (parent.isEmpty()) {
                return Verdict.NO_PARENT_TABLE;
            } else if (!refersToOneOf(key, keysOf(parent.get()))) {
                return Verdict.NOT_UNIQUE;
            }
            return hasOrphansInCluster(table, key) ? Verdict.ORPHANS : Verdict.HOLDS;
        } catch (IOException e) {
            throw new SQLException("can't look up " + key.parent() + " in the cluster: " + e.getMessage(), e);
        }
    }

    private static List<List<String>> keysOf(TableDefinition table) {
        List<List<String>> keys = new ArrayList<>();
        keys.add(table.keyColumns().stream().map(TableColumn::name).toList());
        for (UniqueIndex index : table.uniqueIndexes()) {
            if (index.where() == null) {
                keys.add(index.terms().stream()
                        .map(term -> term.column() == null
                                ? term.sql()
                                : term.column().name())
                        .toList());
            }
        }
        return keys;
    }

    private static boolean refersToOneOf(ForeignKey key, List<List<String>> keys) {
        return keys.stream().map(ForeignKeys::inLowerCase).anyMatch(inLowerCase(key.parentColumns())::equals);
    }

    private static Set<String> inLowerCase(List<String> names) {
        return names.stream().map(AsciiCase::lower).collect(Collectors.toSet());
    }

    private boolean hasOrphansInCluster(SourceTable table, ForeignKey key) throws SQLException, IOException {
        String literals = key.columns().stream()
                .map(column -> "quote(" + quoted(column) + ")")
                .collect(Collectors.joining(" || ',' || "));
        List<String> columns = IntStream.rangeClosed(1, key.columns().size())
                .mapToObj(i -> "column" + i)
                .toList();
        try (Statement select = target.createStatement();
                ResultSet row = select.executeQuery("SELECT DISTINCT " + literals + " FROM " + quoted(table.name()))) {
            for (boolean hasMore = row.next(); hasMore; ) {
                StringJoiner values = new StringJoiner("),(", "(VALUES(", "))");
                for (int i = 0; hasMore && i < KEYS_PER_QUERY; i++) {
                    values.add(row.getString(1));
                    hasMore = row.next();
                }
                if (!cluster.rows(orphanQuery(key, values.toString(), columns)).isEmpty()) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Finds a row that has the whole key and no parent. As in SQLite's own check, the parent's collation counts. */
    private static String orphanQuery(ForeignKey key, String rows, List<String> columns) {
        StringJoiner given = new StringJoiner(" AND ");
        StringJoiner matches = new StringJoiner(" AND ");
        for (int i = 0; i < columns.size(); i++) {
            String column = "child." + quoted(columns.get(i));
            given.add(column + " IS NOT NULL");
            matches.add("parent." + quoted(key.parentColumns().get(i)) + " = " + column);
        }
        return "SELECT 1 FROM " + rows + " child WHERE " + given + " AND NOT EXISTS(SELECT 1 FROM "
                + quoted(key.parent()) + " parent WHERE " + matches + ") LIMIT 1";
    }
}
