package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.analysis.OpenedTables;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.ForUpdate;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.TextCache;
import io.lightraft.sql.transaction.lock.LockMode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Plans statements with the help of one connection, and keeps the plans in a {@link Cache}. */
public final class StatementPlanner {

    /** The tokens of a longer write would take too much memory. */
    private static final int MAX_REWRITTEN_CHARS = 128 << 10;

    /** The plans for one version of the schema, which connections share. Thread-safe. */
    public static final class Cache {
        private final SchemaCatalog catalog;
        private final Set<String> temporary;
        private final List<String> definitions;
        private final Map<String, Optional<TableShape>> tables = new ConcurrentHashMap<>();
        private final TextCache<WriteText> writes = new TextCache<>();
        private final TextCache<Optional<Numbering>> numberings = new TextCache<>();
        private final TextCache<Optional<QueryPlan>> queries = new TextCache<>();
        private final TextCache<Set<String>> names = new TextCache<>();
        private final TextCache<OpenedTables> opened = new TextCache<>();

        public Cache(SchemaCatalog main) {
            this(main, List.of());
        }

        /** Reads the schema of a transaction that has run DDL. It leaves out TEMP objects that run code or hide others. */
        public static Cache withTemporaryTables(Connection connection) throws SQLException {
            SchemaCatalog main = SchemaCatalog.read(connection);
            List<SchemaObject> temporary = SchemaReader.of(connection).temporaryObjects().stream()
                    .filter(object -> !object.isInternal() && !object.name().startsWith(SqlText.RESERVED_PREFIX))
                    .filter(object ->
                            !object.runsCode() && main.find(object.table()) == null && main.find(object.name()) == null)
                    .toList();
            return new Cache(main, temporary);
        }

        private Cache(SchemaCatalog main, List<SchemaObject> temporaryObjects) {
            catalog = main.with(temporaryObjects);
            temporary = temporaryObjects.stream()
                    .map(object -> AsciiCase.lower(object.table()))
                    .collect(Collectors.toSet());
            definitions = catalog.objects().stream()
                    .filter(object -> !object.isInternal())
                    .map(SchemaObject::sql)
                    .toList();
        }
    }

    private final Cache cache;
    private final Connection connection;

    /** Creates a planner. The connection must have the cache's schema, and a {@link FreeRowFilter}. */
    public StatementPlanner(Cache cache, Connection connection) {
        this.cache = cache;
        this.connection = connection;
    }

    /** Reads an INSERT, UPDATE or DELETE without locking clauses. */
    public WriteText write(String sql) {
        WriteText known = cache.writes.get(sql);
        if (known != null) {
            return known;
        }
        return sql.length() > MAX_REWRITTEN_CHARS
                ? WriteText.outlineOf(sql)
                : cache.writes.put(sql, new WriteText(sql));
    }

    /** Plans an INSERT. Empty if its table has no rowids that others could choose too, or if SQLite rejects it. */
    public Optional<Numbering> numbering(String sql) throws SQLException {
        Optional<Numbering> known = cache.numberings.get(sql);
        if (known != null) {
            return known;
        }
        WriteText write = write(sql);
        Optional<TableShape> table = table(write.table()).filter(TableShape::sharesRowids);
        if (table.isEmpty() || !accepts(sql)) {
            return Optional.empty();
        } else if (sql.length() > MAX_REWRITTEN_CHARS) {
            return Optional.of(new Numbering(
                    table.get(), List.of(new Numbering.Absent()), Optional.empty(), new ParameterNames(List.of())));
        }
        return cache.numberings.put(sql, Optional.of(new InsertPlanner(sql, write, table.get(), this).numbering()));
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

    /** The connection must have no hooks loaded. It loses its {@code changes()}. */
    public OpenedTables openedBy(String sql) throws SQLException {
        OpenedTables known = cache.opened.get(sql);
        return known != null ? known : cache.opened.put(sql, OpenedTables.of(connection, cache.catalog, sql));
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
            return Optional.of(new TableShape(table, definition, isTemporary));
        }
        return Optional.of(new TableShape(table, reader.table(table), isTemporary));
    }

    /** See {@link #tablesNamedIn(String, SchemaCatalog)}. */
    public Set<String> tablesNamedIn(String sql) {
        Set<String> known = cache.names.get(sql);
        return known != null ? known : cache.names.put(sql, tablesNamedIn(sql, cache.catalog));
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
