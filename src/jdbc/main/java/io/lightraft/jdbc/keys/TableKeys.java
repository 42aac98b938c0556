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
    private static final int UUID_SAMPLE_SIZE = 1;

    private record Name(List<Host> cluster, String table) {}

    /** @param uuidForms by column, for those that have had a UUID parameter */
    private record Entry(TableKey key, Map<String, UuidForm> uuidForms, long generation, Deadline expiry) {}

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
            form = UuidColumn.read(query, table, column, UUID_SAMPLE_SIZE)
                    .map(UuidColumn::form)
                    .orElse(UuidForm.TEXT);
            known.put(column, form);
        }
        return form;
    }

    private Entry entry(String table, Query query) throws SQLException {
        Map<Name, Entry> cache = entries;
        Name name = new Name(cluster, table);
        long generation = GENERATION.get();
        Entry known = cache.get(name);
        if (known != null && known.generation == generation && !known.expiry.hasPassed()) {
            return known;
        }
        TableKey key = TableKey.of(query.run(TableKey.QUERY, table));
        if (cache.size() >= MAX_ENTRIES) {
            cache.clear();
        }
        Entry entry = new Entry(key, new ConcurrentHashMap<>(), generation, Deadline.in(LIFETIME_MILLIS));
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

    private boolean hasUncommittedSchema() {
        return entries != SHARED;
    }
}
