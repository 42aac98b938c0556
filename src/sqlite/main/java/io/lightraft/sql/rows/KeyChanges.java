package io.lightraft.sql.rows;

import io.lightraft.sql.command.ValueCodec;
import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.feed.RowCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The changes to the values of foreign keys, from which it counts the orphans that they have added. It looks for the children
 * of a parent only if that is really gone, which is when SQLite has looked for them too.
 */
final class KeyChanges implements AutoCloseable {

    enum Kind {
        /** A child has got values that had no parent then. */
        ORPHAN_ADDED,
        /** A child has lost its values, whether they had a parent or not. */
        CHILD_REMOVED,
        PARENT_REMOVED
    }

    /** @param key its position in {@link #keys} */
    private record Value(int key, ByteBuffer encoded) {}

    private record KeyChange(Kind kind, Value value) {}

    private static final List<Kind> KINDS = List.of(Kind.values());

    private final RawStatements statements;
    private final Spool spool;
    private final DataOutputStream out;
    private final List<ForeignKeyQueries> keys = new ArrayList<>();

    /** The positions of the keys, by their queries. The two ends of a key have equal objects, which are slow to compare. */
    private final Map<String, Integer> positions = new HashMap<>();

    private long changes;
    private long removedChildren;

    /** @param spool is closed with this */
    KeyChanges(RawStatements statements, Spool spool) {
        this.statements = statements;
        this.spool = spool;
        out = new DataOutputStream(spool);
    }

    void add(Kind kind, ForeignKeyQueries key, List<@Nullable Object> values) throws IOException {
        int position = positions.computeIfAbsent(key.findOrphan(), query -> keys.size());
        if (position == keys.size()) {
            keys.add(key);
        }
        out.write(KINDS.indexOf(kind));
        out.writeInt(position);
        ValueCodec.writeBytes(out, RowCodec.encode(values));
        changes++;
        removedChildren += kind == Kind.CHILD_REMOVED ? 1 : 0;
    }

    /** Returns a key that has a new orphan. */
    Optional<ForeignKeyQueries> findViolated() throws SQLException, IOException {
        // Each removed child excuses at most one, so a failing import need not be read to its end.
        return newOrphans(removedChildren + 1).keySet().stream().findFirst().map(value -> keys.get(value.key));
    }

    long countNewOrphans() throws SQLException, IOException {
        return newOrphans(Long.MAX_VALUE).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /**
     * Counts the new orphans of each value. All children of a removed parent count. Of the others, only as many count as were
     * added beyond those that were removed, so an old orphan may move to another row.
     *
     * @param enough after how many candidates to stop looking for more
     */
    private Map<Value, Long> newOrphans(long enough) throws SQLException, IOException {
        Map<Value, Long> abandoned = new LinkedHashMap<>();
        Map<Value, Long> added = new LinkedHashMap<>();
        long candidates = 0;
        DataInputStream in = reader();
        for (long i = 0; i < changes - removedChildren && candidates < enough; i++) {
            KeyChange change = nextExcept(Kind.CHILD_REMOVED, in);
            ForeignKeyQueries key = keys.get(change.value.key);
            boolean lacksParent = firstRow(key.findParent(), change.value) == null;
            if (lacksParent && change.kind == Kind.ORPHAN_ADDED) {
                added.merge(change.value, 1L, Long::sum);
                candidates++;
            } else if (lacksParent && firstRow(key.findOrphan(), change.value) != null) {
                abandoned.put(change.value, countOrphans(key, change.value));
                candidates++;
            }
        }
        in = reader();
        for (long i = 0; i < changes && !added.isEmpty(); i++) {
            KeyChange change = next(in);
            if (change.kind == Kind.CHILD_REMOVED) {
                added.computeIfPresent(change.value, (value, count) -> count == 1 ? null : count - 1);
            }
        }
        added.putAll(abandoned);
        return added;
    }

    private long countOrphans(ForeignKeyQueries key, Value value) throws SQLException {
        List<@Nullable Object> row = firstRow("SELECT count(*) FROM (" + key.findOrphan() + ")", value);
        return (Long) Objects.requireNonNull(Objects.requireNonNull(row).get(0));
    }

    private @Nullable List<@Nullable Object> firstRow(String query, Value value) throws SQLException {
        return statements.run(query, RawStatements.parameters(RowCodec.decode(value.encoded.array())));
    }

    private DataInputStream reader() {
        return new DataInputStream(spool.read(0, spool.size()));
    }

    private static KeyChange nextExcept(Kind skipped, DataInputStream in) throws IOException {
        KeyChange change = next(in);
        while (change.kind == skipped) {
            change = next(in);
        }
        return change;
    }

    private static KeyChange next(DataInputStream in) throws IOException {
        Kind kind = KINDS.get(in.readByte());
        return new KeyChange(kind, new Value(in.readInt(), ByteBuffer.wrap(ValueCodec.readBytes(in))));
    }

    boolean isEmpty() {
        return changes == 0;
    }

    void clear() {
        spool.truncate(0);
        changes = 0;
        removedChildren = 0;
    }

    @Override
    public void close() {
        spool.close();
    }
}
