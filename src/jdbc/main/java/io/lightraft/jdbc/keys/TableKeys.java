package io.lightraft.jdbc.keys;

import io.lightraft.jdbc.hrana.ClusterAddress.Host;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One connection's view of a cache of {@link TableKey}s that all connections share. A schema change in this JVM
 * invalidates the cache at once. One by another program is noticed when the entry expires.
 */
public final class TableKeys {

    /** Runs a query. */
    public interface Query {
        List<@Nullable Object[]> run(String sql, Object... values) throws SQLException;
    }

    private static final long LIFETIME_MILLIS = 60_000;
    private static final int MAX_ENTRIES = 10_000;

    private record Name(List<Host> cluster, String table) {}

    /** What is known of one table. The forms of its UUIDs are read when a parameter first needs them. */
    private static final class Entry {
        final TableKey key;
        final long generation;
        final Deadline expiry = Deadline.in(LIFETIME_MILLIS);
        final Map<String, UuidForm> uuidForms = new ConcurrentHashMap<>();
        volatile @Nullable Map<String, UuidForm> storedUuids;

        Entry(TableKey key, long generation) {
            this.key = key;
            this.generation = generation;
        }
    }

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

    /** Returns the form in which a column holds UUIDs. */
    public UuidForm uuidForm(String table, String column, Query query) throws SQLException {
        Map<String, UuidForm> known = entry(table, query).uuidForms;
        UuidForm form = known.get(column);
        if (form == null) {
            form = UuidColumn.read(query, table, column, 1)
                    .map(UuidColumn::form)
                    .orElse(UuidForm.TEXT);
            known.put(column, form);
        }
        return form;
    }

    /** Returns the columns of a table or view that are seen to hold UUIDs, with their forms. */
    public Map<String, UuidForm> storedUuids(String table, Query query) throws SQLException {
        Entry entry = entry(table, query);
        Map<String, UuidForm> known = entry.storedUuids;
        if (known == null) {
            known = new StoredUuids(query).read(table, entry.key).orElse(null);
            entry.storedUuids = known;
        }
        return known == null ? Map.of() : known;
    }

    private Entry entry(String table, Query query) throws SQLException {
        Map<Name, Entry> cache = entries;
        Name name = new Name(cluster, table);
        long generation = GENERATION.get();
        Entry known = cache.get(name);
        if (known != null && known.generation == generation && !known.expiry.hasPassed()) {
            return known;
        }
        TableKey key = TableKey.read(query, table);
        if (cache.size() >= MAX_ENTRIES) {
            cache.clear();
        }
        Entry entry = new Entry(key, generation);
        if (!key.columns().isEmpty()) {
            cache.put(name, entry);
        }
        return entry;
    }

    /** Records that the connection has run a statement that may have changed the schema. */
    public void schemaChanged(boolean inTransaction) {
        entries = inTransaction ? new ConcurrentHashMap<>() : SHARED;
        GENERATION.incrementAndGet();
    }

    public void transactionEnded() {
        if (entries != SHARED) {
            schemaChanged(false);
        }
    }

    /** Records a rollback to a savepoint, which may have undone a schema change. */
    public void partlyRolledBack() {
        if (entries != SHARED) {
            schemaChanged(true);
        }
    }
}
