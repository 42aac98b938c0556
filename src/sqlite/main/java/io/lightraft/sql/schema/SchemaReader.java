package io.lightraft.sql.schema;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Asks SQLite about the objects of one database, by default the main one. It remembers nothing, so it also sees a
 * transaction's own changes. What it asks about a single object, it asks with a PRAGMA statement: a user's table could
 * hide the table-valued function of the same name.
 */
public final class SchemaReader {

    /** Runs a query or a pragma, and returns its rows. */
    public interface Source {
        List<List<@Nullable Object>> rows(String sql, Object... parameters) throws SQLException;
    }

    private static final String OBJECTS = "SELECT type, name, tbl_name, rootpage, coalesce(sql, '') FROM ";
    private static final List<String> OBJECT_COLUMNS = List.of("type", "name", "tbl_name", "rootpage", "sql");

    private static final String COLUMN_NAMES = """
            SELECT t.name, c.name FROM %1$s.sqlite_schema t, pragma_table_info(t.name, '%1$s') c
            WHERE t.type = '%2$s' AND t.name NOT GLOB 'sqlite_*'""";

    private static final String PARENTS_WITH_ACTIONS = """
            SELECT DISTINCT k."table" FROM %1$s.sqlite_schema t, pragma_foreign_key_list(t.name, '%1$s') k
            WHERE t.type = 'table'
              AND (on_delete NOT IN ('NO ACTION', 'RESTRICT') OR on_update NOT IN ('NO ACTION', 'RESTRICT'))""";

    private static final String NO_ACTION = "NO ACTION";

    /** By the value of the column {@code hidden} of {@code PRAGMA table_xinfo}. */
    private static final List<TableColumn.Kind> KINDS = List.of(
            TableColumn.Kind.ORDINARY, TableColumn.Kind.HIDDEN, TableColumn.Kind.VIRTUAL, TableColumn.Kind.STORED);

    /** The pragmas that describe one object, each with the names of its first columns. */
    private enum Pragma {
        TABLE_XINFO("cid name type notnull dflt_value pk hidden"),
        INDEX_LIST("seq name unique origin partial"),
        INDEX_INFO("seqno cid name"),
        INDEX_XINFO("seqno cid name desc coll key"),
        FOREIGN_KEY_LIST("id seq table from to on_update on_delete");

        private final String columns;

        Pragma(String columns) {
            this.columns = columns;
        }
    }

    /** A row of a pragma or a query. A {@link Source} returns only the values. */
    private record Row(List<String> columns, List<@Nullable Object> values) {
        String text(String column) {
            return SchemaReader.text(values, columns.indexOf(column));
        }

        @Nullable
        String textOrNull(String column) {
            return values.get(columns.indexOf(column)) == null ? null : text(column);
        }

        int number(String column) {
            return SchemaReader.number(values, columns.indexOf(column));
        }

        boolean flag(String column) {
            return number(column) != 0;
        }
    }

    private final Source source;
    private final String database;

    /** Present if the caller knows the objects. */
    private final Optional<SchemaCatalog> catalog;

    public SchemaReader(Source source) {
        this(source, "main", Optional.empty());
    }

    private SchemaReader(Source source, String database, Optional<SchemaCatalog> catalog) {
        this.catalog = catalog;
        this.source = source;
        this.database = database;
    }

    public static SchemaReader of(Connection connection) {
        return new SchemaReader((sql, parameters) -> Queries.list(connection, sql, SchemaReader::values, parameters));
    }

    private static List<@Nullable Object> values(ResultSet row) throws SQLException {
        int count = row.getMetaData().getColumnCount();
        List<@Nullable Object> values = new ArrayList<>(count);
        for (int column = 1; column <= count; column++) {
            values.add(row.getString(column));
        }
        return values;
    }

    /** Returns a reader for another database of the same connection: {@code temp}, or an attached one. */
    public SchemaReader in(String otherDatabase) {
        return new SchemaReader(source, otherDatabase, Optional.empty());
    }

    /** Returns a reader that finds definitions in the database's present catalog, where SQLite would scan them all for each. */
    public SchemaReader knowing(SchemaCatalog present) {
        return new SchemaReader(source, database, Optional.of(present));
    }

    /** Whether a user has created a temporary object. The query stays prepared, as it runs after each batch. */
    public static boolean hasTemporaryObjects(StatementCache statements) throws SQLException {
        return statements.number("SELECT count(*) FROM sqlite_temp_schema WHERE name NOT GLOB '_lightraft*'") > 0;
    }

    /** Returns all objects in the order of their creation, including SQLite's and Lightraft's own. */
    public List<SchemaObject> objects() throws SQLException {
        return objects("ORDER BY rowid");
    }

    public List<SchemaObject> temporaryObjects() throws SQLException {
        return in("temp").objects();
    }

    /** Returns Lightraft's own tables in the order of their creation. No other definition is loaded, however long. */
    public List<SchemaObject> ownTables() throws SQLException {
        return objects("WHERE type = 'table' AND name LIKE '\\_lightraft\\_%' ESCAPE '\\' ORDER BY rowid");
    }

    /** Returns the indexes and triggers, oldest first unless {@code reverse_unordered_selects} is on. */
    public List<SchemaObject> indexesAndTriggers() throws SQLException {
        return objects("WHERE type IN ('index', 'trigger')");
    }

    /** Whether there is a virtual table. No other definition is loaded, however many there are. */
    public boolean hasVirtualTables() throws SQLException {
        return !objects("WHERE type = 'table' COLLATE NOCASE AND NOT coalesce(rootpage, 0) LIMIT 1")
                .isEmpty();
    }

    /** Whether any object has that name, even a trigger. */
    public boolean contains(String name) throws SQLException {
        return !source.rows("SELECT 1 FROM " + schemaTable() + " WHERE name = ? COLLATE NOCASE", name)
                .isEmpty();
    }

    /** Returns the table, view or index with that name, or null if there is none. */
    public @Nullable SchemaObject find(String name) throws SQLException {
        List<SchemaObject> found = objects("WHERE type <> 'trigger' AND name = ? COLLATE NOCASE", name);
        return found.isEmpty() ? null : found.get(0);
    }

    /** Returns the table with that name, which may be virtual, or null if there is none. */
    public @Nullable SchemaObject findTable(String name) throws SQLException {
        SchemaObject found = find(name);
        return found != null && found.type() == SchemaObject.Type.TABLE ? found : null;
    }

    /** Returns the tables and views whose names match a LIKE pattern. */
    public List<SchemaObject> tablesAndViewsLike(String pattern) throws SQLException {
        return objects("WHERE type IN ('table', 'view') AND name LIKE ?", pattern);
    }

    /** Returns the names of the tables, sorted, without those of SQLite, of Lightraft and of virtual tables. */
    public List<String> tableNames() throws SQLException {
        List<String> columns = List.of("schema", "name", "type");
        return source.rows("PRAGMA " + database + ".table_list").stream()
                .map(values -> new Row(columns, values))
                .filter(row ->
                        row.text("type").equals("table") || row.text("type").equals("virtual"))
                .map(row -> row.text("name"))
                .filter(name -> !name.startsWith("sqlite_") && !name.startsWith(SqlText.RESERVED_PREFIX + "_"))
                .sorted()
                .toList();
    }

    /** Returns the names of the columns of all tables, or of all views. It takes one query, however many there are. */
    public Map<String, List<String>> columnNames(SchemaObject.Type type) throws SQLException {
        String query = COLUMN_NAMES.formatted(database, type.word());
        Map<String, List<String>> columns = new TreeMap<>();
        for (List<@Nullable Object> row : source.rows(query)) {
            columns.computeIfAbsent(text(row, 0), table -> new ArrayList<>()).add(text(row, 1));
        }
        return columns;
    }

    /**
     * Returns the tables to which a foreign key refers that changes its own rows ON DELETE or ON UPDATE. It takes one
     * query, however many tables there are.
     */
    public List<String> parentsWithActions() throws SQLException {
        return source.rows(PARENTS_WITH_ACTIONS.formatted(database)).stream()
                .map(row -> text(row, 0))
                .toList();
    }

    public List<SchemaObject> triggersOn(String table) throws SQLException {
        return objects("WHERE type = 'trigger' AND tbl_name = ? COLLATE NOCASE", table);
    }

    /** Returns the table of each trigger, by the trigger's name. No definition is loaded, however long. */
    public Map<String, String> triggerTables() throws SQLException {
        Map<String, String> tables = new LinkedHashMap<>();
        for (List<@Nullable Object> row :
                source.rows("SELECT name, tbl_name FROM " + schemaTable() + " WHERE type = 'trigger'")) {
            tables.put(text(row, 0), text(row, 1));
        }
        return tables;
    }

    private String schemaTable() {
        return database + ".sqlite_schema";
    }

    private List<SchemaObject> objects(String clauses, Object... parameters) throws SQLException {
        List<SchemaObject> objects = new ArrayList<>();
        for (List<@Nullable Object> values : source.rows(OBJECTS + schemaTable() + " " + clauses, parameters)) {
            Row row = new Row(OBJECT_COLUMNS, values);
            objects.add(new SchemaObject(
                    type(row.text("type")),
                    row.text("name"),
                    row.text("tbl_name"),
                    row.number("rootpage"),
                    row.text("sql")));
        }
        return objects;
    }

    /** SQLite takes any row without a definition for an implied index, whatever its type says. */
    private static SchemaObject.Type type(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "table" -> SchemaObject.Type.TABLE;
            case "view" -> SchemaObject.Type.VIEW;
            case "trigger" -> SchemaObject.Type.TRIGGER;
            default -> SchemaObject.Type.INDEX;
        };
    }

    /** Describes a table that is not virtual. */
    public TableDefinition table(SchemaObject table) throws SQLException {
        List<TableColumn> columns = columns(table.name());
        List<UniqueIndex> indexes = new ArrayList<>();
        for (Row row : pragma(Pragma.INDEX_LIST, table.name())) {
            if (row.flag("unique")) {
                IndexDefinition index = index(row, columns);
                indexes.add(new UniqueIndex(index.name(), index.primary(), index.terms(), index.where()));
            }
        }
        // Only a table without a rowid is its own primary index.
        boolean hasRowid = pragma(Pragma.INDEX_INFO, table.name()).isEmpty();
        return new TableDefinition(table.name(), table.sql(), columns, List.copyOf(indexes), hasRowid);
    }

    /** Returns the columns of any table or view, or an empty list if there is none of that name. */
    public List<TableColumn> columns(String table) throws SQLException {
        List<TableColumn> columns = new ArrayList<>();
        for (Row row : pragma(Pragma.TABLE_XINFO, table)) {
            columns.add(new TableColumn(
                    row.text("name"),
                    row.text("type"),
                    row.flag("notnull"),
                    row.textOrNull("dflt_value"),
                    row.number("pk"),
                    KINDS.get(row.number("hidden"))));
        }
        return List.copyOf(columns);
    }

    /** Returns a table's indexes, in an order that may differ between connections. */
    public List<IndexDefinition> indexes(String table) throws SQLException {
        List<TableColumn> columns = columns(table);
        List<IndexDefinition> indexes = new ArrayList<>();
        for (Row row : pragma(Pragma.INDEX_LIST, table)) {
            indexes.add(index(row, columns));
        }
        return indexes;
    }

    /** Unlike {@link #indexes}, it also works for a table that only the connection has. */
    public int countIndexes(String table) throws SQLException {
        return pragma(Pragma.INDEX_LIST, table).size();
    }

    /** Describes an index that a table is known to have. */
    public IndexDefinition index(String table, String name) throws SQLException {
        Row listed = pragma(Pragma.INDEX_LIST, table).stream()
                .filter(row -> row.text("name").equals(name))
                .findFirst()
                .orElseThrow();
        return index(listed, columns(table));
    }

    private IndexDefinition index(Row listed, List<TableColumn> columns) throws SQLException {
        String name = listed.text("name");
        SchemaObject index = catalog.isPresent() ? catalog.get().find(name) : find(name);
        String definition = index == null ? "" : index.sql();
        SchemaText.Index written = definition.isEmpty() ? SchemaText.Index.NONE : SchemaText.index(definition);
        List<UniqueIndex.Term> terms = new ArrayList<>();
        for (IndexColumn indexed : indexColumns(name)) {
            if (indexed.key()) {
                TableColumn column = indexed.isColumn() ? columns.get(indexed.position()) : null;
                String sql = column == null ? written.terms().get(terms.size()) : Token.quoted(column.name());
                terms.add(new UniqueIndex.Term(column, sql, indexed.collation()));
            }
        }
        boolean primary = listed.text("origin").equals("pk");
        return new IndexDefinition(name, primary, listed.flag("unique"), List.copyOf(terms), written.condition());
    }

    /** Returns what an index or a WITHOUT ROWID table stores; an empty list for any other name. */
    public List<IndexColumn> indexColumns(String index) throws SQLException {
        return pragma(Pragma.INDEX_XINFO, index).stream()
                .map(row -> new IndexColumn(row.number("cid"), row.flag("desc"), row.text("coll"), row.flag("key")))
                .toList();
    }

    /** Returns the names of a table's partial indexes, and of those on an expression or a virtual column. */
    public List<String> computedIndexes(String table) throws SQLException {
        List<TableColumn> columns = columns(table);
        List<String> computed = new ArrayList<>();
        for (Row row : pragma(Pragma.INDEX_LIST, table)) {
            String index = row.text("name");
            boolean isPartial = row.flag("partial");
            if (isPartial || indexColumns(index).stream().anyMatch(indexed -> isComputed(indexed, columns))) {
                computed.add(index);
            }
        }
        return computed;
    }

    private static boolean isComputed(IndexColumn indexed, List<TableColumn> columns) {
        if (indexed.isColumn()) {
            return columns.get(indexed.position()).kind() == TableColumn.Kind.VIRTUAL;
        }
        return indexed.isExpression();
    }

    /**
     * Returns a name for a table's rowid as it is written in SQL, or null if columns hide all names. If the table has
     * no rowids, a statement with this name fails with "no such column".
     */
    public @Nullable String rowidName(SchemaObject table) throws SQLException {
        List<String> aliases = TableDefinition.freeRowidAliases(columns(table.name()));
        if (!aliases.isEmpty()) {
            return aliases.get(0);
        }
        TableColumn key = table(table).rowidColumn();
        return key == null ? null : Token.quoted(key.name());
    }

    public List<ForeignKey> foreignKeys(String table) throws SQLException {
        Map<Integer, List<Row>> rowsByKey = new TreeMap<>();
        for (Row row : pragma(Pragma.FOREIGN_KEY_LIST, table)) {
            rowsByKey.computeIfAbsent(row.number("id"), id -> new ArrayList<>()).add(row);
        }
        return rowsByKey.values().stream().map(SchemaReader::foreignKey).toList();
    }

    /** Builds a foreign key from its rows, one for each of its columns. */
    private static ForeignKey foreignKey(List<Row> rows) {
        List<String> columns = rows.stream().map(row -> row.text("from")).toList();
        List<String> parentColumns = rows.stream()
                .filter(row -> row.textOrNull("to") != null)
                .map(row -> row.text("to"))
                .toList();
        return new ForeignKey(columns, rows.get(0).text("table"), parentColumns);
    }

    /** Returns the tables whose changes cascade to this one, once for each column that refers to them. */
    public List<String> cascadingParents(String table) throws SQLException {
        return pragma(Pragma.FOREIGN_KEY_LIST, table).stream()
                .filter(row -> !row.text("on_update").equals(NO_ACTION)
                        || !row.text("on_delete").equals(NO_ACTION))
                .map(row -> row.text("table"))
                .toList();
    }

    /** Returns what a table's foreign keys to one parent do ON DELETE, such as {@code SET NULL}. */
    public List<String> actionsOnDelete(String table, String parent) throws SQLException {
        return pragma(Pragma.FOREIGN_KEY_LIST, table).stream()
                .filter(row -> AsciiCase.lower(row.text("table")).equals(AsciiCase.lower(parent)))
                .map(row -> row.text("on_delete"))
                .toList();
    }

    private List<Row> pragma(Pragma pragma, String object) throws SQLException {
        String name = pragma.name().toLowerCase(Locale.ROOT);
        List<String> columns = List.of(pragma.columns.split(" "));
        return source.rows("PRAGMA " + database + "." + name + "(" + Token.quoted(object) + ")").stream()
                .map(values -> new Row(columns, values))
                .toList();
    }

    private static String text(List<@Nullable Object> row, int column) {
        return String.valueOf(row.get(column));
    }

    private static int number(List<@Nullable Object> row, int column) {
        return row.get(column) == null ? 0 : (int) Long.parseLong(text(row, column));
    }
}
