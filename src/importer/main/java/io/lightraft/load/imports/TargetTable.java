package io.lightraft.load.imports;

import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.command.ImportStep;
import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.ClusterSchema;
import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.SqlDialect;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.text.AsciiCase;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A table or view of the live database that an import fills.
 *
 * @param convertsAny whether a column of type ANY has numeric affinity, as in a stored table that is not STRICT
 */
record TargetTable(
        SchemaObject definition, List<TableColumn> columns, List<ForeignKey> foreignKeys, boolean convertsAny) {

    /** Returns null if there is no such table. */
    static @Nullable TargetTable read(SqlSession sql, String name) throws IOException {
        return ClusterSchema.read(sql::rows, schema -> read(schema, name)).orElse(null);
    }

    private static Optional<TargetTable> read(SchemaReader schema, String name) throws SQLException {
        SchemaObject definition = schema.find(name);
        if (definition == null) {
            return Optional.empty();
        }
        List<TableColumn> columns = schema.columns(name).stream()
                .filter(column -> column.kind() != TableColumn.Kind.HIDDEN)
                .toList();
        List<ForeignKey> keys = new ArrayList<>();
        for (ForeignKey key : schema.foreignKeys(name)) {
            keys.add(key.parentColumns().isEmpty() ? toPrimaryKey(key, schema.columns(key.parent())) : key);
        }
        boolean convertsAny =
                definition.isStoredTable() && !schema.table(definition).isStrict();
        return columns.isEmpty()
                ? Optional.empty()
                : Optional.of(new TargetTable(definition, columns, keys, convertsAny));
    }

    private static ForeignKey toPrimaryKey(ForeignKey key, List<TableColumn> ofParent) {
        List<String> primaryKey =
                TableColumn.primaryKey(ofParent).stream().map(TableColumn::name).toList();
        return new ForeignKey(key.columns(), key.parent(), primaryKey);
    }

    String name() {
        return definition.name();
    }

    boolean isView() {
        return definition.type() == SchemaObject.Type.VIEW;
    }

    ValueForm form(TableColumn column) {
        return SqlDialect.ofTables(List.of(definition.sql())).orElseThrow() == SqlDialect.POSTGRESQL
                ? ValueForm.of(limitOf(column))
                : ValueForm.NONE;
    }

    Optional<TimeLimit> timeLimit(TableColumn column) {
        return TimeLimit.of(limitOf(column));
    }

    /** Returns the "CHAR(3)" of a constraint "code fits CHAR(3)", or "". */
    private String limitOf(TableColumn column) {
        return Optional.ofNullable(CreateTable.parse(definition.sql()))
                .flatMap(table -> table.findColumn(column.name()))
                .map(Declaration::limitOf)
                .orElse("");
    }

    boolean replacesOnConflict() {
        return definition.resolvesConflictsBy("REPLACE");
    }

    Affinity affinity(TableColumn column) {
        return Affinity.of(column.type(), /* strict= */ !convertsAny);
    }

    static ImportResult.Column reported(TableColumn column) {
        return new ImportResult.Column(column.name(), column.type().toUpperCase(Locale.ROOT));
    }

    /** Finds the column that a file means: by its name, or else ignoring case, spaces and punctuation. */
    @Nullable
    TableColumn find(String given) {
        for (TableColumn column : columns) {
            if (AsciiCase.lower(column.name()).equals(AsciiCase.lower(given))) {
                return column;
            }
        }
        String wanted = loosely(given);
        List<TableColumn> similar = columns.stream()
                .filter(column -> loosely(column.name()).equals(wanted))
                .toList();
        return similar.size() == 1 && !wanted.isEmpty() ? similar.get(0) : null;
    }

    private static String loosely(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[\\s\\p{Z}_.-]", "");
    }

    List<String> insertableNames() {
        return columns.stream()
                .filter(column -> !column.generated())
                .map(TableColumn::name)
                .toList();
    }

    /**
     * Returns a query for each foreign key that finds the first imported row without a parent. SQLite reports such a
     * row only at COMMIT, and doesn't say which it is.
     *
     * @param values the expression for each column that is filled, by its name
     */
    List<String> orphanQueries(Map<String, String> values, long first, long last) {
        return foreignKeys.stream()
                .filter(key -> key.parentColumns().size() >= key.columns().size())
                .filter(key -> values.keySet().containsAll(key.columns()))
                .map(key -> "SELECT r.rowid FROM " + ImportStep.ROWS + " r WHERE r.rowid BETWEEN " + first + " AND "
                        + last + " AND " + isOrphan(key, values) + " ORDER BY r.rowid LIMIT 1")
                .toList();
    }

    /**
     * Returns the condition that the row {@code r} has the whole key, lacks a parent, and was stored. CASE keeps SQLite
     * from searching this table for rows that have a parent.
     */
    private String isOrphan(ForeignKey key, Map<String, String> values) {
        List<String> given = new ArrayList<>();
        List<String> ofParent = new ArrayList<>();
        List<String> ofChild = new ArrayList<>();
        for (int i = 0; i < key.columns().size(); i++) {
            String from = key.columns().get(i);
            String value = "+(" + values.get(from) + ")"; // the + lets the other side's affinity apply
            given.add(value + " NOT NULL");
            ofParent.add("t." + quoted(key.parentColumns().get(i)) + " = " + value);
            ofChild.add("t." + quoted(from) + " = " + value);
        }
        String lacksParent = String.join(" AND ", given) + " AND NOT " + exists(key.parent(), ofParent);
        return "CASE WHEN " + lacksParent + " THEN " + exists(name(), ofChild) + " END";
    }

    private static String exists(String table, List<String> conditions) {
        return "EXISTS(SELECT 1 FROM main." + quoted(table) + " t WHERE " + String.join(" AND ", conditions) + ")";
    }
}
