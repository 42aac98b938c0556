package io.lightraft.load.source;

import io.lightraft.load.source.SourceTable.Check;
import io.lightraft.load.source.SourceTable.Column;
import io.lightraft.load.source.SourceTable.ForeignKey;
import io.lightraft.load.source.SourceTable.Index;
import io.lightraft.load.source.SourceTable.Part;
import io.lightraft.sql.connection.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowCallbackHandler;

/** Reads the definitions of the chosen tables from one schema of the source, and reports the rest as left out. */
final class SourceCatalog {

    private final Connection connection;
    private final Dialect dialect;
    private final CopyOptions options;
    private final Report report;
    private final Optional<String> currentSchema;
    private final String schema;

    private final Map<String, SourceTable> tables = new LinkedHashMap<>();

    /** The sequences by their names, for each schema that was asked for. */
    private final Map<String, Map<String, Sequence>> sequences = new HashMap<>();

    private final Set<String> chosen = new HashSet<>();

    /** A sequence, with the query for its next value and its increment. */
    record Sequence(String schema, String name, String query) {}

    private interface TableRowHandler {
        void accept(SourceTable table, ResultSet row) throws SQLException;
    }

    SourceCatalog(Connection connection, Dialect dialect, CopyOptions options, Report report) throws SQLException {
        this.connection = connection;
        this.dialect = dialect;
        this.options = options;
        this.report = report;
        currentSchema = Optional.ofNullable(Queries.list(connection, dialect.currentSchema(), row -> row.getString(1))
                .get(0));
        schema = Optional.ofNullable(options.schema())
                .or(() -> currentSchema)
                .orElseThrow(
                        () -> new CopyException("the connection has no current schema. Name one with --schema NAME"));
    }

    void read() throws SQLException {
        forEach(dialect.tables(), row -> {
            String name = row.getString("name");
            tables.put(name, new SourceTable(name, row.getString("source")));
        });
        choose();
        for (SourceTable table : tables.values()) {
            dialect.protect(connection, table.source());
        }
        forEachOfTables(dialect.columns(), this::addColumn);
        leaveOutTablesWithoutColumns();
        checkNamedColumns();
        checkLargeObjects();
        forEachOfTables(dialect.indexes(), this::addIndexPart);
        forEachOfTables(dialect.foreignKeys(), this::addForeignKeyColumn);
        forEachOfTables(dialect.checks(), this::addCheck);
        for (SourceTable table : tables.values()) {
            if (dialect.hidesColumns(connection, table)) {
                table.removeKeysOfHiddenColumns();
                report.leaveOut(
                        table.name(),
                        "the columns that this user may not read, with their keys (GRANT SELECT on the whole table)");
            }
        }
        forEach(dialect.leftOut(), this::reportLeftOut);
    }

    private void reportLeftOut(ResultSet row) throws SQLException {
        String table = row.getString("table_name");
        if (table == null) {
            report.leaveOut(row.getString("description"));
        } else if (tables.containsKey(table)) {
            report.leaveOut(table, row.getString("description"));
        }
    }

    /** Returns the chosen tables by name. */
    Map<String, SourceTable> tables() {
        return tables;
    }

    /** A node that checks foreign keys would scan the children for each row of a parent that comes after them. */
    List<SourceTable> parentsFirst() {
        List<SourceTable> ordered = new ArrayList<>();
        Set<String> visited = new HashSet<>();
        tables.keySet().forEach(name -> addAfterParents(name, visited, ordered));
        return ordered;
    }

    private void addAfterParents(String name, Set<String> visited, List<SourceTable> ordered) {
        SourceTable table = tables.get(name);
        if (table != null && visited.add(name)) {
            table.foreignKeys().forEach(key -> addAfterParents(key.qualifiedParent(), visited, ordered));
            ordered.add(table);
        }
    }

    /** Returns the sequences of the schema by name. */
    Map<String, Sequence> sequences() throws SQLException {
        return sequencesIn(schema);
    }

    /** Finds the sequence that a default names. It may be in any schema. */
    Optional<Sequence> findSequence(@Nullable String qualifier, String name) throws SQLException {
        for (String candidate :
                qualifier != null ? List.of(qualifier) : List.of(currentSchema.orElse(schema), schema)) {
            Sequence found = sequencesIn(candidate).get(name);
            if (found != null) {
                return Optional.of(found);
            }
        }
        return Optional.empty();
    }

    private Map<String, Sequence> sequencesIn(String owner) throws SQLException {
        Map<String, Sequence> known = sequences.get(owner);
        if (known != null) {
            return known;
        }
        Map<String, Sequence> found = new LinkedHashMap<>();
        forEachIn(owner, dialect.sequences(), row -> {
            String name = row.getString("name");
            found.put(name, new Sequence(owner, name, row.getString("query")));
        });
        sequences.put(owner, found);
        return found;
    }

    /** Whether the user asked for this table or sequence, or for all. */
    boolean isChosen(String name) {
        return options.tables().isEmpty() || chosen.contains(name);
    }

    private void choose() throws SQLException {
        if (tables.isEmpty() && sequences().isEmpty()) {
            throw new CopyException("the schema " + schema + " has no tables that this user can see. Check the URL,"
                    + " or name another schema with --schema NAME, in the case that the source stores");
        }
        List<String> names = new ArrayList<>(tables.keySet());
        names.addAll(sequences().keySet());
        for (String wanted : options.tables()) {
            String name = find(wanted, names);
            if (name == null) {
                throw new CopyException("the schema " + schema + " has no table " + wanted + ". Its tables are: "
                        + String.join(", ", tables.keySet()));
            }
            chosen.add(name);
        }
        for (String name : List.copyOf(tables.keySet())) {
            if (!isChosen(name)) {
                tables.remove(name);
                report.leaveOut("table " + name + " (not in --table)");
            }
        }
    }

    /** Finds a name as it is written, or else in another case. */
    private static @Nullable String find(String wanted, Collection<String> names) {
        if (names.contains(wanted)) {
            return wanted;
        }
        return names.stream().filter(wanted::equalsIgnoreCase).findFirst().orElse(null);
    }

    private void addColumn(SourceTable table, ResultSet row) throws SQLException {
        String name = row.getString("name");
        ColumnType type = dialect.type(connection, row);
        if (find(table.name() + "." + name, options.text()) != null) {
            if (type.kind() == ValueKind.BYTES) {
                throw new CopyException(table.name() + "." + name + " holds bytes, which --text would damage");
            }
            type = type.asText();
        }
        String generatedAs = row.getString("generated_as");
        Column column = new Column(
                name,
                type,
                type.select(dialect.quote(name)),
                row.getBoolean("nullable"),
                dialect.defaultValue(connection, table, row).orElse(null),
                row.getString("on_update"),
                generatedAs == null ? null : dialect.withStandardStrings(generatedAs),
                row.getString("next_id"));
        table.addColumn(column);
    }

    /** PostgreSQL and H2 allow them, but SQLite doesn't. */
    private void leaveOutTablesWithoutColumns() {
        for (SourceTable table : List.copyOf(tables.values())) {
            if (table.columns().isEmpty()) {
                tables.remove(table.name());
                report.leaveOut("table " + table.name() + " (it has no columns)");
            }
        }
    }

    private void checkNamedColumns() throws CopyException {
        List<String> all = tables.values().stream()
                .flatMap(table -> table.columns().stream().map(table::nameOf))
                .toList();
        for (List<String> option : List.of(options.text(), options.approximate(), options.largeObjects())) {
            for (String wanted : option) {
                if (find(wanted, all) == null) {
                    throw new CopyException("there is no column " + wanted + ". Name columns as TABLE.COLUMN");
                }
            }
        }
    }

    /** A number in a text column may match the id of a large object by chance, so the user has to say what it is. */
    private void checkLargeObjects() throws CopyException {
        List<String> undecided = new ArrayList<>();
        for (SourceTable table : tables.values()) {
            for (Column column : table.columns()) {
                String name = table.nameOf(column);
                boolean holdsIds = column.type().storage() == ColumnType.Storage.LARGE_OBJECT;
                boolean isNamed = find(name, options.largeObjects()) != null;
                if (isNamed && !holdsIds) {
                    throw new CopyException("--large-objects names " + name + ", which is in --text too, or is not a"
                            + " text column whose values are all ids of large objects");
                } else if (holdsIds && !isNamed) {
                    undecided.add(name);
                }
            }
        }
        if (!undecided.isEmpty()) {
            String names = String.join(",", undecided);
            throw new CopyException("some text columns hold only numbers that are ids of large objects, as Hibernate"
                    + " writes them for a @Lob. Choose for each column:\n"
                    + "  --large-objects " + names + "\n    stores the texts of the large objects\n"
                    + "  --text " + names + "\n    keeps the numbers\n");
        }
    }

    private void addIndexPart(SourceTable table, ResultSet row) throws SQLException {
        String column = row.getString("column_name");
        if (row.getBoolean("is_primary")) {
            table.addToPrimaryKey(column);
            return;
        }
        String text = column == null ? dialect.withStandardStrings(row.getString("expression")) : column;
        Part part = new Part(text, column != null, row.getBoolean("descending"));
        table.addIndex(new Index(
                row.getString("name"), row.getBoolean("is_unique"), row.getString("predicate"), List.of(part)));
    }

    private void addForeignKeyColumn(SourceTable table, ResultSet row) throws SQLException {
        String parentSchema = row.getString("parent_schema");
        table.addForeignKey(new ForeignKey(
                row.getString("name"),
                parentSchema.equals(schema) ? Optional.empty() : Optional.of(parentSchema),
                row.getString("parent_table"),
                withoutDefaults(dialect.actions(connection, table, row)),
                List.of(row.getString("column_name")),
                List.of(row.getString("parent_column"))));
    }

    private void addCheck(SourceTable table, ResultSet row) throws SQLException {
        table.addCheck(new Check(
                row.getString("name"),
                dialect.withStandardStrings(row.getString("expression")),
                row.getString("column_name")));
    }

    /** H2 calls its default RESTRICT. SQLite's would refuse to delete a row together with its children. */
    private static String withoutDefaults(String actions) {
        String defaults = actions.contains("DEFERRED") ? "NO ACTION" : "NO ACTION|RESTRICT";
        return actions.replaceAll(" ON (UPDATE|DELETE) (" + defaults + ")", "");
    }

    private void forEachOfTables(String query, TableRowHandler handler) throws SQLException {
        forEach(query, row -> {
            SourceTable table = tables.get(row.getString("table_name"));
            if (table != null) {
                handler.accept(table, row);
            }
        });
    }

    private void forEach(String query, RowCallbackHandler handler) throws SQLException {
        forEachIn(schema, query, handler);
    }

    private void forEachIn(String owner, String query, RowCallbackHandler handler) throws SQLException {
        int parameters = (int) query.chars().filter(c -> c == '?').count();
        Queries.forEach(
                connection,
                query,
                handler,
                Collections.nCopies(parameters, owner).toArray());
    }
}
