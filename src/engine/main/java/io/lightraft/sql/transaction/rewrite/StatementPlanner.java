package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.schema.IndexDefinition;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.ForUpdate;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.TextCache;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import io.lightraft.sql.transaction.lock.LockMode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plans statements with the help of one connection, and keeps the plans in a {@link Cache}. */
public final class StatementPlanner {

    /** The tokens of a longer write would take too much memory. */
    private static final int MAX_REWRITTEN_CHARS = 128 << 10;

    /** The functions that may treat a JSON argument differently from the same text. */
    private static final Pattern JSON_CONSUMER = Pattern.compile(
            "(jsonb?_(?!(valid|type|extract|array_length|error_position)\\b)\\w+|subtype)[\"`\\]]?\\s*[(/-]",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern RANDOM_FUNCTION =
            Pattern.compile("(random(blob)?|uuid[47])[\"`\\]]?\\s*[(/-]", Pattern.CASE_INSENSITIVE);

    /** The plans for one version of the schema, which connections share. Thread-safe. */
    public static final class Cache {
        private final SchemaCatalog catalog;
        private final Set<String> temporary;
        private final List<String> definitions;
        private final Map<String, Set<String>> definitionsByTable;
        private final Map<String, Optional<TableShape>> tables = new ConcurrentHashMap<>();
        private final Map<String, Boolean> movable = new ConcurrentHashMap<>();
        private final TextCache<WritePlan> writes = new TextCache<>();
        private final TextCache<Optional<QueryPlan>> queries = new TextCache<>();
        private final TextCache<Set<String>> names = new TextCache<>();
        private final TextCache<Set<SchemaObject>> objects = new TextCache<>();
        private final TextCache<ColumnUse> columns = new TextCache<>();

        public Cache(SchemaCatalog main) {
            this(main, List.of());
        }

        /** Also plans for TEMP tables and their indexes, whose names must differ from those in the database. */
        public Cache(SchemaCatalog main, List<SchemaObject> temporaryObjects) {
            catalog = main.with(temporaryObjects);
            temporary = temporaryObjects.stream()
                    .map(object -> AsciiCase.lower(object.table()))
                    .collect(Collectors.toSet());
            definitions = catalog.objects().stream()
                    .filter(object -> !object.isInternal())
                    .map(SchemaObject::sql)
                    .toList();
            definitionsByTable = main.objects().stream()
                    .filter(object -> object.type() != SchemaObject.Type.INDEX)
                    .collect(Collectors.groupingBy(
                            object -> AsciiCase.lower(object.table()),
                            Collectors.mapping(SchemaObject::sql, Collectors.toSet())));
        }
    }

    private final Cache cache;
    private final Connection connection;

    /** Creates a planner. The connection must have the cache's schema, and a {@link FreeRowFilter}. */
    public StatementPlanner(Cache cache, Connection connection) {
        this.cache = cache;
        this.connection = connection;
    }

    /** Plans an INSERT, UPDATE or DELETE without locking clauses. Empty if SQLite rejects it. */
    public Optional<WritePlan> write(String sql) throws SQLException {
        if (sql.length() > MAX_REWRITTEN_CHARS) {
            return accepts(sql) ? Optional.of(planLong(sql)) : Optional.empty();
        }
        WritePlan known = cache.writes.get(sql);
        if (known == null && accepts(sql)) {
            known = cache.writes.put(sql, new WritePlanner(sql, this).plan());
        }
        return Optional.ofNullable(known);
    }

    /**
     * Returns the form of a write that lists its rows, if it has one. SQLite must accept the write.
     *
     * @param hasHashes whether the transaction has a hash of each row that it has changed in its table
     */
    public Optional<ListedWrite> listed(Statement statement, boolean hasHashes) throws SQLException {
        boolean isLong = statement.sql().length() > MAX_REWRITTEN_CHARS;
        WriteText write = isLong ? WriteText.outlineOf(statement.sql()) : new WriteText(statement.sql());
        return ListedWrite.of(
                statement, write, isLong || mayMakeJson(write.tokens, 0, write.returning), hasHashes, this);
    }

    /**
     * Returns a write that changes the same rows as one with RETURNING, and returns NULL for each. Empty if a replay needs
     * the results: they may show what triggers have written, or draw random numbers that the rest would then get.
     */
    public Optional<Statement> withoutResults(Statement statement, WriteEffects effects) {
        if (statement.sql().length() > MAX_REWRITTEN_CHARS) {
            return Optional.empty();
        }
        WriteText write = new WriteText(statement.sql());
        SourceText source = write.source;
        String results = source.cut(0, write.start)
                .then(source.cut(write.returning, write.order()))
                .sql();
        Stream<String> views = cache.catalog.objectsNamedIn(results).stream()
                .filter(object -> object.type() == SchemaObject.Type.VIEW)
                .map(SchemaObject::sql);
        if (Stream.concat(Stream.of(results), views).anyMatch(StatementPlanner::mayDrawRandomNumbers)
                || !Collections.disjoint(tablesNamedIn(results, cache.catalog), effects.writtenByTriggers())) {
            return Optional.empty();
        }
        SqlFragment silent = source.cut(0, write.returning)
                .then("RETURNING NULL")
                .then(source.cut(write.order(), write.tokens.size()));
        return source.parameters().valuesOf(statement).map(silent::bind);
    }

    private WritePlan planLong(String sql) throws SQLException {
        WriteText outline = WriteText.outlineOf(sql);
        Optional<TableShape> table = table(outline.table);
        boolean inserts = outline.verb == WriteText.Verb.INSERT;
        boolean isReported =
                table.isEmpty() || (table.get().reportsRows() && !table.get().isKeyAmong(outline.assigned()));
        return new WritePlan(
                outline.table,
                table.filter(TableShape::isTemporary).isPresent(),
                inserts,
                Unrepeatable.TOO_LONG,
                table.filter(shape -> inserts && shape.sharesRowids())
                        .map(shape -> new Numbering(
                                shape, List.of(new Numbering.Absent()), Optional.empty(), /* isOneRow= */ false)),
                isReported ? new WritePlan.Reported() : new WritePlan.Unreported(),
                WriteEffects.ofOutline(outline, sql, this),
                new ParameterNames(List.of()),
                Optional.empty());
    }

    /** Whether a range of a statement may compute JSON. Bound as a parameter, that would be mere text to JSON functions. */
    boolean mayMakeJson(Tokens tokens, int from, int to) throws SQLException {
        for (int at = from; at < to; at++) {
            Token token = tokens.get(at);
            SchemaObject object = token.isName() ? cache.catalog.find(token.text()) : null;
            boolean isFunction = token.isName()
                    && token.startsWith("json")
                    && tokens.get(at + 1).isOther('(');
            boolean isArrow = token.source().startsWith("->", token.start());
            if (isFunction || isArrow || (object != null && object.type() == SchemaObject.Type.VIEW)) {
                return true;
            }
        }
        return mayReadVirtualColumn(tokens, from, to);
    }

    private boolean mayReadVirtualColumn(Tokens tokens, int from, int to) throws SQLException {
        Set<String> names = tokens.names(from, to);
        boolean hasStar =
                IntStream.range(from, to).anyMatch(at -> tokens.get(at).isOther('*'));
        for (String name : names) {
            boolean isRead = table(name).stream()
                    .flatMap(table -> table.definition().columns().stream())
                    .filter(column -> column.kind() == TableColumn.Kind.VIRTUAL)
                    .anyMatch(column -> hasStar || names.contains(AsciiCase.lower(column.name())));
            if (isRead) {
                return true;
            }
        }
        return false;
    }

    /** Whether a table's constraints, generated columns or indexes could tell JSON from the same text. */
    boolean mayConsumeJsonIn(String table) {
        return cache.catalog.objects().stream()
                .filter(object -> object.type() != SchemaObject.Type.TRIGGER)
                .anyMatch(object -> AsciiCase.lower(object.table()).equals(table) && mayConsumeJson(object.sql()));
    }

    /** Whether new rows of a table can get other rowids quickly, and without anything keeping the old ones. */
    boolean canMoveNewRowsIn(String name) throws SQLException {
        Boolean known = cache.movable.get(name);
        if (known == null) {
            TableShape table = table(name).orElseThrow();
            String move = "UPDATE " + Token.quoted(name) + " SET " + table.rowid() + " = 0";
            known = cache.catalog.objects().stream().noneMatch(object -> mayKeepRowidsOf(name, object))
                    && !WriteEffects.hasActions(new WriteText(move), this)
                    && !table.hasConflictsThatDependOnRowid()
                    && hasIndexedChildren(table);
            cache.movable.put(name, known);
        }
        return known;
    }

    /** A full-text index may read its content from the table. A trigger matters only to the writes that set it off. */
    private boolean mayKeepRowidsOf(String table, SchemaObject object) {
        return (!object.isInternal()
                        && object.type() != SchemaObject.Type.TRIGGER
                        && AsciiCase.contains(object.sql(), "last_insert_rowid"))
                || (object.isVirtualTable() && tablesNamedIn(object.sql()).contains(table));
    }

    /** SQLite otherwise scans a child table for each row that moves. */
    private boolean hasIndexedChildren(TableShape parent) throws SQLException {
        SchemaReader reader = SchemaReader.of(connection);
        for (SchemaObject child : cache.catalog.childrenOf(parent.name())) {
            Set<String> indexed = new HashSet<>(
                    table(child.name()).map(TableShape::rowidNames).orElse(List.of()));
            for (IndexDefinition index : reader.indexes(child.name())) {
                TableColumn first = index.terms().get(0).column();
                if (first != null && index.where() == null) {
                    indexed.add(AsciiCase.lower(first.name()));
                }
            }
            for (ForeignKey key : reader.foreignKeys(child.name())) {
                if (AsciiCase.lower(key.parent()).equals(parent.name())
                        && key.columns().stream().map(AsciiCase::lower).noneMatch(indexed::contains)) {
                    return false;
                }
            }
        }
        return true;
    }

    static boolean mayDrawRandomNumbers(String sql) {
        return RANDOM_FUNCTION.matcher(sql).find();
    }

    /** Whether some SQL could tell JSON from the same text. */
    static boolean mayConsumeJson(String sql) {
        return JSON_CONSUMER.matcher(sql).find();
    }

    /** Plans a SELECT, or any statement with locking clauses. Empty if it can only lock whole tables. */
    public Optional<QueryPlan> query(SqlText text) throws SQLException {
        Optional<QueryPlan> known = cache.queries.get(text.withLocks());
        if (known != null) {
            return known;
        }
        boolean readsSchema = !text.shown().equals(text.sql());
        return cache.queries.put(
                text.withLocks(),
                !readsSchema && accepts(text.sql())
                        ? new QueryPlanner(text.withLocks(), this).plan()
                        : Optional.empty());
    }

    /** Returns the columns that a query may read. */
    public ColumnUse columnsOf(String query) {
        if (!TextCache.accepts(query)) {
            return ColumnUse.ALL;
        }
        ColumnUse known = cache.columns.get(query);
        return known != null ? known : cache.columns.put(query, ColumnUse.of(query, cache.catalog));
    }

    /** Describes one of the user's tables. Empty for any other name, including a virtual table's own tables. */
    public Optional<TableShape> table(String name) throws SQLException {
        Optional<TableShape> known = cache.tables.get(name);
        if (known != null) {
            return known;
        }
        SchemaObject object = cache.catalog.find(name);
        if (object == null) {
            return Optional.empty();
        }
        known = cache.tables.get(object.name());
        if (known == null) {
            known = read(object);
            cache.tables.put(object.name(), known);
        }
        return known;
    }

    private Optional<TableShape> read(SchemaObject table) throws SQLException {
        boolean isTemporary = cache.temporary.contains(AsciiCase.lower(table.name()));
        SchemaReader reader = SchemaReader.of(connection).in(isTemporary ? "temp" : "main");
        boolean isShadow = cache.catalog.objects().stream().anyMatch(owner -> owner.ownsShadow(table.name()))
                && !reader.tableNames().contains(table.name());
        if (table.type() != SchemaObject.Type.TABLE || table.isInternal() || isShadow) {
            return Optional.empty();
        } else if (table.isVirtualTable()) {
            TableDefinition definition = new TableDefinition(
                    table.name(), table.sql(), reader.columns(table.name()), List.of(), /* hasRowid= */ true);
            return Optional.of(new TableShape(table, definition, List.of(), isTemporary));
        }
        return Optional.of(new TableShape(table, reader.table(table), reader.foreignKeys(table.name()), isTemporary));
    }

    /** See {@link #tablesNamedIn(String, SchemaCatalog)}. */
    public Set<String> tablesNamedIn(String sql) {
        Set<String> known = cache.names.get(sql);
        return known != null ? known : cache.names.put(sql, tablesNamedIn(sql, cache.catalog));
    }

    /** Whether the name after a statement's first words is that of a TEMP table. */
    public boolean isTemporary(SqlHead head) {
        String name = head.table();
        return name != null && cache.temporary.contains(AsciiCase.lower(name));
    }

    public boolean namesTemporaryTable(String sql) {
        return !Collections.disjoint(tablesNamedIn(sql), cache.temporary);
    }

    /** Returns the tables that a statement may take all rows or a whole column from, or take away under their names. */
    public Set<String> tablesClearedBy(SqlText text) throws SQLException {
        SqlHead head = text.head();
        if (head.word().equals("TABLE")) {
            Tokens tokens = new Tokens(text.sql());
            boolean adds = tokens.find(0, tokens.size(), "ADD") < tokens.size();
            return adds ? Set.of() : RedefinedTables.of(text, cache.catalog);
        }
        WritePlan plan = head.verb().equals("DELETE") ? write(text.sql()).orElse(null) : null;
        return plan != null && WriteText.outlineOf(text.sql()).deletesAll()
                ? plan.effects().written()
                : Set.of();
    }

    /** Like {@link #tablesNamedIn(String)}, without the TEMP tables. */
    public Set<String> sharedTablesNamedIn(String sql) {
        Set<String> tables = new TreeSet<>(tablesNamedIn(sql));
        tables.removeAll(cache.temporary);
        return tables;
    }

    /** Returns the tables whose names occur in a statement or in its views, sorted and in lower case. */
    public static Set<String> tablesNamedIn(String sql, SchemaCatalog catalog) {
        return catalog.objectsNamedIn(sql).stream()
                .filter(object -> object.type() == SchemaObject.Type.TABLE)
                .map(table -> AsciiCase.lower(table.name()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** See {@link SchemaCatalog#objectsNamedIn}. */
    public Set<SchemaObject> objectsNamedIn(String sql) {
        Set<SchemaObject> known = cache.objects.get(sql);
        return known != null ? known : cache.objects.put(sql, cache.catalog.objectsNamedIn(sql));
    }

    /** Returns the mode that includes those of all the clauses. */
    public static LockMode strongest(List<ForUpdate> clauses) {
        return clauses.stream()
                .map(clause -> LockMode.valueOf(clause.strength().name()))
                .max(Comparator.naturalOrder())
                .orElse(LockMode.KEY_SHARE);
    }

    /** Returns the CREATE statements of the user's objects. */
    List<String> definitions() {
        return cache.definitions;
    }

    /** Returns the length of all CREATE statements of the user's objects. */
    public long schemaChars() {
        return cache.definitions.stream().mapToLong(String::length).sum();
    }

    /** Returns the CREATE statements of a table or view and of its triggers, unless it is TEMP. The name is in lower case. */
    public Set<String> definitionsOf(String table) {
        return cache.definitionsByTable.getOrDefault(table, Set.of());
    }

    /** Returns the columns of a view in lower case, and none for any other name. */
    List<String> columnsOfView(String name) throws SQLException {
        SchemaObject object = cache.catalog.find(name);
        if (object == null || object.type() != SchemaObject.Type.VIEW) {
            return List.of();
        }
        return SchemaReader.of(connection).columns(object.name()).stream()
                .map(column -> AsciiCase.lower(column.name()))
                .toList();
    }

    public SchemaCatalog catalog() {
        return cache.catalog;
    }

    /** Whether SQLite can prepare a query or a change of rows. */
    public boolean accepts(String sql) throws SQLException {
        try {
            connection.prepareStatement(sql).close();
            return true;
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e)) {
                return false;
            }
            throw e;
        }
    }
}
