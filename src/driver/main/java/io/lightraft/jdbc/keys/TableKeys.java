package io.lightraft.jdbc.keys;

import io.lightraft.jdbc.hrana.ClusterAddress.Host;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.value.TimeForm;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One connection's view of a cache that all connections share: of tables, and of what is derived from them. A schema
 * change in this JVM invalidates the cache at once. One by another program is noticed when the entry expires,
 * or when a node refuses a statement that was rewritten with it.
 */
public final class TableKeys {

    /** Runs a query. */
    public interface Query {
        List<@Nullable Object[]> run(String sql, Object... values) throws SQLException;

        /** Returns one for queries of users' rows, which an open transaction should not depend on. */
        default Query outside() {
            return this;
        }
    }

    /** Work on an SQL text that gives the same result until the schema changes. It is its own key in the cache. */
    public interface Derivation<T> {
        String sql();

        T from(TableColumn.Catalog catalog) throws SQLException;
    }

    private static final long MAX_DERIVED_CHARS = 2 << 20;

    /** What a derived result counts for besides its text. */
    private static final int CHARS_PER_DERIVED = 200;

    private static final long LIFETIME_MILLIS = 60_000;
    private static final int MAX_ENTRIES = 10_000;
    private static final int SAMPLE_SIZE = 1;

    private record Name(List<Host> cluster, String table) {}

    /** The forms are by column, for those that have met such a value. */
    private record Entry(
            TableKey key,
            List<TableColumn> columns,
            List<String> definitions,
            Map<String, UuidForm> uuidForms,
            Map<String, TimeForm> timeForms,
            AtomicBoolean isForgotten,
            long generation,
            Deadline expiry) {
        boolean isCurrent() {
            return generation == GENERATION.get() && !isForgotten.get() && !expiry.hasPassed() && !columns.isEmpty();
        }
    }

    private record DerivedName(List<Host> cluster, Derivation<?> derivation) {}

    private record Derived(Object result, List<Entry> tables) {
        boolean isCurrent() {
            for (Entry table : tables) {
                if (!table.isCurrent()) {
                    return false;
                }
            }
            return true;
        }
    }

    private static final Map<DerivedName, Derived> DERIVED = new ConcurrentHashMap<>();
    private static final AtomicLong DERIVED_CHARS = new AtomicLong();

    private static final Map<Name, Entry> SHARED = new ConcurrentHashMap<>();

    /** Counts schema changes in any cluster, since two URLs may name the same one. */
    private static final AtomicLong GENERATION = new AtomicLong();

    private final List<Host> cluster;

    /** {@link #SHARED}, or a private map while the connection's transaction has a schema that others don't see. */
    private volatile Map<Name, Entry> entries = SHARED;

    public TableKeys(List<Host> cluster) {
        this.cluster = cluster;
    }

    public TableKey get(String table, Query query) throws SQLException {
        return entry(table, query).key;
    }

    public TableColumn.Catalog catalog(Query query) {
        return new Lookups(query);
    }

    /** Returns the result of a derivation, which is kept for as long as the tables that it has looked up. */
    @SuppressWarnings("unchecked") // equal derivations have results of one type
    public <T> T derive(Derivation<T> derivation, Query query) throws SQLException {
        int chars = derivation.sql().length() + CHARS_PER_DERIVED;
        if (hasUncommittedSchema() || chars > MAX_DERIVED_CHARS) {
            return derivation.from(catalog(query));
        }
        DerivedName name = new DerivedName(cluster, derivation);
        Derived known = DERIVED.get(name);
        if (known != null && known.isCurrent()) {
            return (T) known.result;
        }
        Lookups lookups = new Lookups(query);
        T result = derivation.from(lookups);
        if (known == null && DERIVED_CHARS.addAndGet(chars) > MAX_DERIVED_CHARS) {
            DERIVED_CHARS.set(chars);
            DERIVED.clear();
        }
        DERIVED.put(name, new Derived(result, List.copyOf(lookups.used.values())));
        return result;
    }

    /** Answers from the cache, and remembers which entries it has used. */
    private final class Lookups implements TableColumn.Catalog {
        private final Query query;
        private final Map<String, Entry> used = new HashMap<>();

        Lookups(Query query) {
            this.query = query;
        }

        private Entry use(String table) throws SQLException {
            Entry entry = used.get(table);
            if (entry == null) {
                entry = entry(table, query);
                used.put(table, entry);
            }
            return entry;
        }

        @Override
        public List<TableColumn> columns(String table) throws SQLException {
            return use(table).columns;
        }

        @Override
        public List<TableColumn> columnsIncluding(String table, List<String> names) throws SQLException {
            TableKey key = use(table).key;
            // A virtual table has hidden columns too.
            if (!key.isVirtual() && !names.stream().allMatch(key::hasColumn)) {
                forget(table);
                used.remove(table);
            }
            return columns(table);
        }

        @Override
        public List<String> definitions(String table) throws SQLException {
            return use(table).definitions;
        }

        @Override
        public UuidForm uuidForm(TableColumn column) throws SQLException {
            Map<String, UuidForm> known = use(column.table()).uuidForms;
            UuidForm form = known.get(column.name());
            if (form == null) {
                form = UuidColumn.read(query, column.table(), column.name(), SAMPLE_SIZE)
                        .map(UuidColumn::form)
                        .orElse(UuidForm.TEXT);
                known.put(column.name(), form);
            }
            return form;
        }

        @Override
        public TimeForm timeForm(TableColumn column) throws SQLException {
            Map<String, TimeForm> known = use(column.table()).timeForms;
            TimeForm form = known.get(column.name());
            if (form == null) {
                form = StoredTypes.read(query.outside(), column.table(), column.name(), SAMPLE_SIZE)
                        .map(StoredTypes::timeForm)
                        .orElse(TimeForm.TEXT);
                known.put(column.name(), form);
            }
            return form;
        }

        @Override
        public String defaultOf(TableColumn column) throws SQLException {
            // The alias of the rowid ignores its default.
            String value = use(column.table()).key.isRowid(column.name()) ? "NULL" : "dflt_value";
            String sql = "SELECT " + value + " FROM pragma_table_info(?) WHERE name = ?";
            return query.run(sql, column.table(), column.name()).stream()
                    .map(row -> String.valueOf(row[0]))
                    .findFirst()
                    .orElse("NULL");
        }
    }

    private Entry entry(String table, Query query) throws SQLException {
        Map<Name, Entry> cache = entries;
        Name name = new Name(cluster, table);
        long generation = GENERATION.get();
        Entry known = cache.get(name);
        if (known != null && known.isCurrent()) {
            return known;
        }
        List<@Nullable Object[]> rows = query.run(TableKey.QUERY, table);
        TableKey key = TableKey.of(rows);
        if (cache.size() >= MAX_ENTRIES) {
            cache.clear();
        }
        Entry entry = new Entry(
                key,
                TableKey.columnsOf(table, TableKey.withTemporaryDefinition(table, rows, query)),
                TableKey.definitionsOf(rows),
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>(),
                new AtomicBoolean(),
                generation,
                Deadline.in(LIFETIME_MILLIS));
        if (!key.columns().isEmpty()) {
            cache.put(name, entry);
        }
        return entry;
    }

    /** Makes the next use of a table look it up again. */
    public void forget(String table) {
        Entry known = entries.remove(new Name(cluster, table));
        if (known != null) {
            known.isForgotten.set(true);
        }
    }

    /** Records that a node has found a definition to be out of date. */
    public void schemaChangedElsewhere() {
        GENERATION.incrementAndGet();
    }

    /** Records that the connection has run a statement that may have changed the schema. */
    public void schemaChanged(boolean inTransaction) {
        entries = inTransaction ? new ConcurrentHashMap<>() : SHARED;
        GENERATION.incrementAndGet();
    }

    public void transactionEnded() {
        if (hasUncommittedSchema()) {
            schemaChanged(false);
        }
    }

    /** Records a rollback to a savepoint, which may have undone a schema change. */
    public void partlyRolledBack() {
        if (hasUncommittedSchema()) {
            schemaChanged(true);
        }
    }

    public boolean hasUncommittedSchema() {
        return entries != SHARED;
    }
}
